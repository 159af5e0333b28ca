# Pairs of documents for spec/contract-diff/generators.md. A pair that is named after a rule must trigger that rule.
#
# A document has the operation `POST /pets`, unless it is `alone`. The fields of a pair are fragments to merge into it; «old¦new» marks a change:
#   document, operation     fields of the root or of the operation
#   parameters, responses   those of the operation
#   body, content           the media types of the request or of the 200 response
#   request, response       the schema Pet, as the JSON request or response
#   sent, received          the property Pet.tag, in the request or in the response
#   schemas, schemes        other components
# @Cat is a reference to a schema, and @string is {type: string}. DocumentPair defines the abbreviations in capitals.
# `options` are what contract-diff needs to report the rule; the verdict is taken without them. A `sample` is also generated in Python and TypeScript.

# Operations
operation-added: {document: "paths: {«¦/owners: {get: {operationId: listOwners, OK}}»}", sample: true}
operation-removed: {document: "paths: {«/owners: {get: {operationId: listOwners, OK}}¦»}", sample: true}
operation-retired: {document: "paths: {«/owners: {get: {operationId: listOwners, PAST, OK}}¦»}", options: --deprecation-days=30}
operation-id-changed: {operation: "operationId: «addPet¦createPet»", sample: true}
operation-tag-changed: {operation: "tags: [«pets¦animals»]", sample: true}
generated-method-renamed: {document: "servers: [{url: /«¦api»}], paths: {«/api¦»/owners: {get: {OK}}}", alone: true}
path-prefix-moved: {document: "servers: [{url: /«¦api»}], paths: {«/api¦»/owners: {get: {operationId: listOwners, OK}}}", alone: true}
server-url-added: {document: "servers: [{url: 'https://a.example'}«¦, {url: 'https://b.example'}»]"}
server-url-removed: {document: "servers: [{url: 'https://a.example'}«, {url: 'https://b.example'}¦»]"}
description-changed: {operation: "«¦description: Adds a pet.»"}
version-too-low: {document: "paths: {«¦/owners: {get: {operationId: listOwners, OK}}»}", options: --version-rule}
not-compared: {body: "multipart/form-data: {schema: {NAMED}, encoding: {name: {headers: {«¦Digest: {required: true, schema: @string}»}}}}"}
keyword-without-effect: {parameters: "{name: q, in: query, schema: @string«¦, explode: false»}"}

# Deprecation and stability
operation-deprecated: {operation: "«¦deprecated: true»"}
parameter-deprecated: {parameters: "{name: q, in: query, schema: @string«¦, deprecated: true»}"}
property-deprecated: {sent: "type: string«¦, deprecated: true»"}
enum-value-deprecated: {sent: "type: string, enum: [a, b]«¦, x-deprecated-enum-values: {b: {FUTURE}}»", options: --deprecation-days=30}
schema-deprecated: {request: "NAMED«¦, deprecated: true»"}
deprecation-dated: {operation: "deprecated: true«¦, x-deprecated-since: '2020-01-01'»"}
deprecation-backdated: {operation: "deprecated: true, x-deprecated-since: '«2020¦2019»-01-01'"}
deprecation-taken-back: {operation: "«deprecated: true¦»"}
sunset-added: {operation: "«deprecated: true¦FUTURE»"}
sunset-postponed: {operation: "deprecated: true, x-sunset: '«2998¦2999»-01-01'"}
sunset-brought-forward: {operation: "deprecated: true, x-sunset: '«2999¦2998»-01-01'"}
sunset-too-soon: {operation: "«¦deprecated: true, x-deprecated-since: '2998-12-01', x-sunset: '2999-01-01'»"}
sunset-without-deprecation: {operation: "«¦x-sunset: '2999-01-01'»"}
since-added: {operation: "«¦x-since: 1.0.0»"}
since-changed: {operation: "x-since: «1.0.0¦0.9.0»"}
stability-lowered: {operation: "x-stability-level: «stable¦beta»"}
stability-raised: {operation: "x-stability-level: «beta¦stable»"}

# Security and extensions
security-tightened: {operation: "«¦security: [{key: []}]»", schemes: "key: {type: apiKey, in: header, name: Key}"}
security-loosened: {operation: "«security: [{key: []}]¦»", schemes: "key: {type: apiKey, in: header, name: Key}"}
security-scheme-renamed: {operation: "security: [{«key¦token»: []}]", schemes: "«key¦token»: {type: apiKey, in: header, name: Key}"}
security-harmless:
  operation: "«parameters: [{name: token, REQUIRED}]¦security: [{key: []}]»"
  schemes: "key: {type: apiKey, in: query, name: token}"
scopes-introduced: {operation: "«¦x-scopes: [write]»"}
scopes-tightened: {operation: "x-scopes: [write«¦, admin»]"}
scopes-loosened: {operation: "x-scopes: [write«, admin¦»]"}
extension-tightened: {operation: "x-rate: «10¦5»", options: --extensions=x-rate=lowered}
extension-loosened: {operation: "x-rate: «5¦10»", options: --extensions=x-rate=lowered}
sdk-extension-added: {operation: "«¦x-repeat: safe»"}
sdk-extension-changed: {operation: "x-repeat: «safe¦never»"}
sdk-extension-removed: {operation: "«x-repeat: safe¦»"}
error-code-added: {operation: "x-error-codes: {gone: The pet has left.«¦, full: The shop is full.»}"}
error-code-removed: {operation: "x-error-codes: {gone: The pet has left.«, full: The shop is full.¦»}"}

# Webhooks and callbacks
webhook-added: {document: "openapi: 3.1.0, webhooks: {«¦petSold: {post: {operationId: petSold, tags: [events], OK}}»}"}
webhook-removed: {document: "openapi: 3.1.0, webhooks: {«petSold: {post: {operationId: petSold, tags: [events], OK}}¦»}"}
callback-added: {operation: "«¦callbacks: {sold: {'{$request.query.url}': {post: {OK}}}}»"}
callback-removed: {operation: "«callbacks: {sold: {'{$request.query.url}': {post: {OK}}}}¦»"}
receiver-status-added: {operation: "callbacks: {sold: {'{$request.query.url}': {post: {responses: {204: {}«¦, 202: {}»}}}}}"}
receiver-status-removed: {operation: "callbacks: {sold: {'{$request.query.url}': {post: {responses: {204: {}«, 202: {}¦»}}}}}"}

# Parameters
parameter-removed: {parameters: "«{name: q, in: query, schema: @string}¦»", sample: true}
parameter-retired: {parameters: "«{name: q, in: query, schema: @string, PAST}¦»", options: --deprecation-days=30}
parameter-regrouped: {parameters: "{in: query, name: «name, schema: @string¦filter, schema: @Filter»}", schemas: "Filter: {NAMED}"}
parameter-added: {parameters: "{name: q, in: query, schema: @string}«¦, {name: limit, in: query, schema: @integer}»", sample: true}
parameter-added-before-others: {parameters: "«¦{name: limit, in: query, schema: @integer}, »{name: q, in: query, schema: @string}"}
parameter-order-changed:
  parameters: "{name: «start¦end», in: query, schema: @string}, {name: «end¦start», in: query, schema: @string}"
  sample: true
parameter-required: {parameters: "{name: q, in: query, schema: @string«¦, required: true»}", sample: true}
parameter-optional: {parameters: "{name: q, in: query, schema: @string«, required: true¦»}"}
parameter-style-changed: {parameters: "{name: q, in: query, schema: {type: array, items: @string}«¦, explode: false»}"}
parameter-type-widened: {parameters: "{name: q, in: query, schema: «@integer¦@string»}"}
path-parameter-renamed:
  document: "paths: {'/pets/{«id¦key»}': {get: {operationId: getPet, parameters: [{name: «id¦key», PATH}], OK}}}"
  sample: true
path-parameter-moved:
  document: "paths: {'/«{owner}/{pet}¦{pet}/{owner}»': {get: {operationId: getPet, parameters: [{name: owner, PATH}, {name: pet, PATH}], OK}}}"
ignored-header-changed: {parameters: "«¦{name: Accept, in: header, required: true, schema: @string}»"}

# Bodies, statuses, headers and links
request-body-added: {operation: "«¦requestBody: {content: {application/json: {schema: @string}}}»"}
request-body-removed: {operation: "«requestBody: {content: {application/json: {schema: @string}}}¦»"}
request-body-required: {request: NAMED, operation: "requestBody: {«¦required: true»}"}
request-body-optional: {request: NAMED, operation: "requestBody: {«required: true¦»}"}
request-media-type-added: {request: NAMED, body: "«¦application/xml: {schema: @Pet}»"}
request-media-type-removed: {request: NAMED, body: "«application/xml: {schema: @Pet}¦»"}
request-media-type-order-changed: {body: "text/«plain¦csv»: {schema: @string}, text/«csv¦plain»: {schema: @string}"}
response-status-added: {responses: "204: {}«¦, 404: {}»"}
response-success-status-added: {response: NAMED, responses: "«¦201: {content: {application/json: {schema: @Pet}}}»"}
response-status-removed: {response: NAMED, responses: "«201: {content: {application/json: {schema: @Pet}}}¦»"}
response-status-regrouped: {responses: "204: {}, «404¦4XX»: {}"}
response-media-type-added: {response: NAMED, content: "«¦application/xml: {schema: @Pet}»"}
response-media-type-removed: {response: NAMED, content: "«application/xml: {schema: @Pet}¦»"}
response-media-type-order-changed: {content: "text/«plain¦csv»: {schema: @string}, text/«csv¦plain»: {schema: @string}"}
media-type-rewritten: {content: "'text/csv«¦; charset=utf-8»': {schema: @string}"}
media-type-covered: {body: "'text/«plain¦*»': {schema: @string}"}
response-header-added: {responses: "204: {«¦headers: {ETag: {schema: @string}}»}"}
response-header-removed: {responses: "204: {«headers: {ETag: {schema: @string}}¦»}"}
response-header-optional: {responses: "204: {headers: {ETag: {schema: @string«, required: true¦»}}}"}
response-header-required: {responses: "204: {headers: {ETag: {schema: @string«¦, required: true»}}}"}
encoding-changed: {body: "multipart/form-data: {schema: {NAMED}, encoding: {name: {contentType: text/«plain¦csv»}}}"}
link-added: {responses: "204: {«¦links: {again: {operationId: addPet}}»}"}
link-removed: {responses: "204: {«links: {again: {operationId: addPet}}¦»}"}
link-changed: {responses: "204: {links: {again: {operationId: addPet, parameters: {q: «a¦b»}}}}"}

# Request schemas
request-property-added: {request: "«NAMED¦TAGGED»"}
request-required-property-added: {request: "«NAMED¦TAGGED, required: [tag]»"}
request-property-required: {request: "NAMED«¦, required: [name]»"}
request-property-optional: {request: "NAMED«, required: [name]¦»"}
request-property-removed: {request: "«TAGGED¦NAMED»"}
request-property-retired: {request: "type: object, properties: {name: @string«, tag: {type: string, PAST}¦»}", options: --deprecation-days=30}
request-enum-value-added: {sent: "type: string, enum: [a, b«¦, c»]", sample: true}
request-enum-value-removed: {sent: "type: string, enum: [a, b«, c¦»]"}
request-enum-value-retired: {sent: "type: string, enum: [a, b«, c], x-deprecated-enum-values: {c: {PAST}}¦]»", options: --deprecation-days=30}
request-enum-closed: {sent: "type: string«¦, enum: [a, b]»"}
request-enum-opened: {sent: "type: string«, enum: [a, b]¦»"}
request-limit-tightened: {sent: "type: string«¦, maxLength: 9»"}
request-limit-loosened: {sent: "type: string«, maxLength: 9¦»", sample: true}
request-pattern-undecided: {sent: "type: string, pattern: '^«¦(?!x)»[a-z]+$'"}
pattern-rewritten: {sent: "type: string, pattern: '^«[0-9]+¦[0-9]{1,}»$'"}
request-null-refused: {sent: "type: string«, nullable: true¦»"}
request-null-allowed: {sent: "type: string«¦, nullable: true»"}
request-type-changed: {sent: "type: «string¦integer»"}
request-type-widened: {sent: "type: «integer¦number»"}
request-format-widened: {sent: "type: integer, format: «int32¦int64»", sample: true}
request-format-changed: {sent: "type: string, format: «date¦date-time»"}
request-closed: {request: "NAMED«¦, additionalProperties: false»"}
request-opened: {request: "NAMED«, additionalProperties: false¦»"}
request-read-only: {sent: "type: string«¦, readOnly: true»"}
default-changed: {sent: "type: string, default: «a¦b»"}
default-removed: {sent: "type: string«, default: a¦»"}
default-unused: {sent: "type: string, default: «a¦b»", request: "required: [tag]"}
default-added: {sent: "type: string«¦, default: a»"}

# Response schemas
response-property-added: {response: "«NAMED¦TAGGED»", sample: true}
response-forbidden-property-added: {response: "«NAMED¦TAGGED», additionalProperties: false"}
response-property-removed: {response: "«TAGGED¦NAMED»", sample: true}
response-property-retired: {response: "type: object, properties: {name: @string«, tag: {type: string, PAST}¦»}", options: --deprecation-days=30}
response-property-optional: {response: "NAMED«, required: [name]¦»"}
response-property-required: {response: "NAMED«¦, required: [name]»"}
response-enum-value-added: {received: "type: string, enum: [a, b«¦, c»]"}
response-enum-value-removed: {received: "type: string, enum: [a, b«, c¦»]"}
response-enum-closed: {received: "type: string«¦, enum: [a, b]»"}
response-enum-opened: {received: "type: string«, enum: [a, b]¦»"}
response-known-value-added: {received: "type: string, x-extensible-enum: [a«¦, b»]"}
response-known-value-removed: {received: "type: string, x-extensible-enum: [a«, b¦»]"}
response-known-value-retired:
  received: "type: string, x-extensible-enum: [a«, b], x-deprecated-enum-values: {b: {PAST}}¦]»"
  options: --deprecation-days=30
response-limit-loosened: {received: "type: string«, maxLength: 9¦»"}
response-limit-tightened: {received: "type: string«¦, maxLength: 9»"}
response-pattern-may-be-looser: {received: "type: string, pattern: '^«(?!x)¦»[a-z]+$'"}
response-pattern-may-be-tighter: {received: "type: string, pattern: '^«¦(?!x)»[a-z]+$'"}
response-null-allowed: {received: "type: string«¦, nullable: true»"}
response-null-refused: {received: "type: string«, nullable: true¦»"}
response-type-changed: {received: "type: «string¦integer»", sample: true}
response-type-narrowed: {received: "type: «number¦integer»"}
response-format-changed: {received: "type: string, format: «date¦date-time»"}
response-format-narrowed: {received: "type: string«¦, format: date»"}
response-closed: {response: "NAMED«¦, additionalProperties: false»"}
response-opened: {response: "NAMED«, additionalProperties: false¦»"}
response-write-only: {received: "type: string«¦, writeOnly: true»"}

# Variants and named schemas
request-variant-added: {request: "oneOf: [@Cat, @Dog«¦, @Fish»]", schemas: ANIMALS}
request-variant-removed: {request: "oneOf: [@Cat, @Dog«, @Fish¦»]", schemas: ANIMALS}
request-variant-retired:
  document: "openapi: 3.1.0"
  sent: "type: string, oneOf: [{const: a}, {const: b}«, {const: c, PAST}¦»]"
  options: --deprecation-days=30
response-variant-added: {response: "oneOf: [@Cat, @Dog«¦, @Fish»]", schemas: ANIMALS}
response-variant-removed: {response: "oneOf: [@Cat, @Dog«, @Fish¦»]", schemas: ANIMALS, sample: true}
variants-changed: {request: "oneOf: [@Cat, @Dog], discriminator: {propertyName: «kind¦type»}", schemas: ANIMALS}
variants-may-overlap: {request: "oneOf: [@Cat, @Dog«¦, @Stray»]", schemas: "ANIMALS, Stray: {NAMED}"}
variants-harmless: {request: "«oneOf¦anyOf»: [@Cat, @Dog]", schemas: ANIMALS}
discriminator-target-renamed:
  response: "oneOf: [@«Lion¦Leo», @Dog], discriminator: {propertyName: kind, mapping: {lion: '#/components/schemas/«Lion¦Leo»'}}"
  schemas: "ANIMALS, «Lion¦Leo»: {type: object, required: [kind], properties: {kind: @string, mane: @boolean}}"
schema-added: {schemas: "«¦Owner: {NAMED}»"}
schema-removed: {schemas: "«Owner: {NAMED}¦»"}
schema-renamed: {response: "type: object, properties: {owner: @«Owner¦Keeper»}", schemas: "«Owner¦Keeper»: {NAMED}", sample: true}
unused-schema-changed: {schemas: "Owner: {«TAGGED¦NAMED»}", sample: true}
schema-inlined: {response: "type: object, properties: {owner: «@Owner¦{NAMED}»}", schemas: "«Owner: {NAMED}¦»"}

# Protobuf
field-number-moved: {sent: "type: string, x-protobuf-index: «1¦2»"}
field-number-missing: {sent: "type: string«, x-protobuf-index: 1¦»"}
field-number-reused:
  sent: "type: string, x-protobuf-index: 1"
  request: "x-protobuf-reserved: [2], properties: {«¦name: {type: string, x-protobuf-index: 2}»}"
field-type-changed: {sent: "type: integer, x-protobuf-index: 1, x-protobuf-data-type: «int32¦sint32»"}
enum-number-moved: {sent: "type: string, enum: [a, b], x-protobuf-index: 1, x-protobuf-enum: {a: 1, b: «2¦3»}"}
protobuf-message-added: {sent: "type: string, x-protobuf-index: 1", request: "«x-json-only: true¦»"}
protobuf-message-removed: {sent: "type: string, x-protobuf-index: 1", request: "«¦x-json-only: true»"}
protobuf-name-changed: {document: "x-protobuf-package: «pets¦zoo».v1"}
reserved-number-freed: {sent: "type: string, x-protobuf-index: 1", request: "«x-protobuf-reserved: [2]¦»"}

# Edits whose effect depends on their context: arguments
generated-signature-changed:
  parameters: "{name: start, in: query, schema: @string«, required: true¦»}, {name: end, in: query, schema: @string, required: true}"
  sample: true
last required parameter becomes optional:
  parameters: "{name: start, in: query, schema: @string, required: true}, {name: end, in: query, schema: @string«, required: true¦»}"
required parameter moves past an optional one:
  parameters: "«{name: id, REQUIRED}, ¦»{name: q, in: query, schema: @string}«¦, {name: id, REQUIRED}»"
header and query parameter change places:
  parameters: "{name: «Trace, in: header¦q, in: query», schema: @string}, {name: «q, in: query¦Trace, in: header», schema: @string}"
parameter moves to the path item:
  document: "paths: {/pets: {parameters: [«¦{name: end, in: query, schema: @string}»]}}"
  parameters: "{name: start, in: query, schema: @string}«, {name: end, in: query, schema: @string}¦»"
optional header is added: {parameters: "«¦{name: Trace, in: header, schema: @string}»"}
optional cookie is added: {parameters: "«¦{name: session, in: cookie, schema: @string}»"}
ignored header is removed: {parameters: "«{name: Content-Type, in: header, schema: @string}¦»"}
header changes its case: {parameters: "{name: «X-Trace¦x-trace», in: header, schema: @string}"}
body becomes optional beside an optional parameter:
  request: NAMED
  parameters: "{name: q, in: query, schema: @string}"
  operation: "requestBody: {«required: true¦»}"
parameter widens from int32 to int64: {parameters: "{name: q, in: query, schema: {type: integer, format: «int32¦int64»}}"}
parameter gains the format int32: {parameters: "{name: q, in: query, schema: {type: integer«¦, format: int32»}}"}
parameter loses the format uuid: {parameters: "{name: q, in: query, schema: {type: string«, format: uuid¦»}}"}
parameter loses its inline enum: {parameters: "{name: q, in: query, schema: {type: string«, enum: [a, b]¦»}}"}
parameter's inline enum gets a name:
  parameters: "{name: q, in: query, schema: «{type: string, enum: [a, b]}¦@Size»}"
  schemas: "«¦Size: {type: string, enum: [a, b]}»"
parameter allows duplicate items: {parameters: "{name: q, in: query, schema: {type: array, items: @string«, uniqueItems: true¦»}}"}
query object gains a property: {parameters: "{name: filter, in: query, schema: @Filter}", schemas: "Filter: {«NAMED¦TAGGED»}"}
deep object gains a property:
  parameters: "{name: filter, in: query, style: deepObject, explode: true, schema: @Filter}"
  schemas: "Filter: {«NAMED¦TAGGED»}"
form gains a field: {body: "application/x-www-form-urlencoded: {schema: {«NAMED¦TAGGED»}}"}
form fields change places: {body: "multipart/form-data: {schema: {type: object, properties: {«start¦end»: @string, «end¦start»: @string}}}"}
form field becomes optional:
  body: "multipart/form-data: {schema: {type: object, required: [«start, ¦»end], properties: {start: @string, end: @string}}}"
form is offered before JSON:
  body: "«¦application/x-www-form-urlencoded: {schema: @Pet}, »application/json: {schema: @Pet}"
  schemas: "Pet: {NAMED}"
form is offered after JSON: {request: NAMED, body: "«¦application/x-www-form-urlencoded: {schema: @Pet}»"}

# Methods and results
operation gains an id: {document: "paths: {/owners: {get: {«¦operationId: listOwners, »OK}}}"}
operation id changes its notation: {operation: "operationId: «addPet¦add_pet»"}
operation gains its first tag: {operation: "«¦tags: [pets]»"}
operation gains a second tag: {operation: "tags: [pets«¦, animals»]"}
operation loses its second tag: {operation: "tags: [pets«, animals¦»]"}
tags change places: {operation: "tags: [«pets, animals¦animals, pets»]"}
tag changes its case: {operation: "tags: [«pets¦Pets»]"}
path parameter is renamed without an operation id: {document: "paths: {'/pets/{«id¦key»}': {get: {parameters: [{name: «id¦key», PATH}], OK}}}"}
response gains a body: {responses: "200: {«¦content: {application/json: {schema: @string}}»}"}
response gains a first media type with another schema:
  content: "«¦text/plain: {schema: @string}, »application/json: {schema: @Pet}"
  schemas: "Pet: {NAMED}"
default response gets a success status beside it: {responses: "«¦204: {}, »default: {content: {application/json: {schema: @string}}}"}
error response with an inline schema is removed: {responses: "204: {}«, 404: {content: {application/json: {schema: {NAMED}}}}¦»"}
inline response gets a name: {content: "application/json: {schema: «{NAMED}¦@Pet»}", schemas: "«¦Pet: {NAMED}»"}
inline request gets a name: {body: "application/json: {schema: «{NAMED}¦@Pet»}", schemas: "«¦Pet: {NAMED}»"}
inline response gains a title: {content: "application/json: {schema: {NAMED«¦, title: Animal»}}"}
response switches to an equal schema: {content: "application/json: {schema: @«Pet¦Animal»}", schemas: "Pet: {NAMED}, Animal: {NAMED}"}
free-form response gains a property: {response: "«type: object¦NAMED»"}
untyped response gets a type: {content: "application/json: {schema: «{}¦@string»}"}

# Types and members
generated-type-changed: {sent: "type: number, format: «float¦double»"}
generated-member-removed: {received: "$ref: '#/components/schemas/Size'", schemas: "Size: {type: string, enum: [a, b«, c¦»]}", sample: true}
property gains the format int32: {received: "type: integer«¦, format: int32»"}
property gains the format email: {received: "type: string«¦, format: email»"}
property gains the format password: {sent: "type: string«¦, format: password»"}
property gains the format uri: {received: "type: string«¦, format: uri»"}
property loses the format date-time: {sent: "type: string«, format: date-time¦»"}
property loses the format double: {sent: "type: number«, format: double¦»"}
maximum exceeds int32: {sent: "type: integer, maximum: «1000¦9000000000»"}
response narrows from int64 to int32: {received: "type: integer, format: «int64¦int32»"}
items widen from int32 to int64: {sent: "type: array, items: {type: integer, format: «int32¦int64»}"}
map values widen from int32 to int64: {sent: "type: object, additionalProperties: {type: integer, format: «int32¦int64»}"}
response items become unique: {received: "type: array, items: @string«¦, uniqueItems: true»"}
request property accepts any type: {sent: "«type: string¦»"}
request property accepts a second type: {sent: "«type: string¦oneOf: [@string, @integer]»"}
request property accepts null in OpenAPI 3.1: {document: "openapi: 3.1.0", sent: "«type: string¦anyOf: [@string, {type: 'null'}]»"}
inline enum gets a name: {sent: "«type: string, enum: [a, b]¦$ref: '#/components/schemas/Size'»", schemas: "«¦Size: {type: string, enum: [a, b]}»"}
inline object gets a name: {received: "«NAMED¦$ref: '#/components/schemas/Owner'»", schemas: "«¦Owner: {NAMED}»"}
enum values change places: {sent: "type: string, enum: [«a, b¦b, a»]"}
enum constants are renamed: {sent: "type: string, enum: [a, b]«¦, x-enum-varnames: [Small, Large]»"}
enum value ends a common prefix: {sent: "type: string, enum: [size_s, size_m«¦, other»]"}
string alias is renamed: {response: "type: object, properties: {id: @«Id¦Key»}", schemas: "«Id¦Key»: @string"}
string alias is inlined: {response: "type: object, properties: {id: «@Id¦@string»}", schemas: "«Id: @string¦»"}
reference is wrapped in allOf: {received: "«$ref: '#/components/schemas/Owner'¦allOf: [@Owner], description: Its owner.»", schemas: "Owner: {NAMED}"}
properties change places: {response: "type: object, properties: {«name¦tag»: @string, «tag¦name»: @string}"}
property moves to a base schema:
  response: "allOf: [@Base, {type: object, properties: {age: @integer«, tag: @string¦»}}]"
  schemas: "Base: {«NAMED¦TAGGED»}"
response gains its first read-only property: {response: "type: object, properties: {name: @string«¦, id: {READ_ONLY}»}"}
response gains a second read-only property: {response: "type: object, properties: {id: {READ_ONLY}«¦, etag: {READ_ONLY}»}"}
read-only properties change places: {response: "type: object, properties: {«id¦etag»: {READ_ONLY}, «etag¦id»: {READ_ONLY}}"}
response property becomes read-only: {received: "type: string«¦, readOnly: true»"}
response property becomes writable: {received: "type: string«, readOnly: true¦»"}
object no longer declares additional properties: {request: "NAMED«, additionalProperties: true¦»"}
object declares additional properties: {request: "NAMED«¦, additionalProperties: true»"}
unused schema gains a property: {schemas: "Owner: {«NAMED¦TAGGED»}"}
unused schema changes a type: {schemas: "Owner: {type: object, properties: {name: «@string¦@integer»}}"}
unused enum loses a value: {schemas: "Size: {type: string, enum: [a, b«, c¦»]}"}
