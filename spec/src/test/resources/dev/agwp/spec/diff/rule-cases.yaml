# Each case is one fragment of a document, in which «old¦new» marks what changes, and the ids of all the rules that must be reported.
# The fragment is a `request` or `response` schema, response `content`, `parameters`, an `operation` or a whole `document`.

# Patterns
wider request pattern: {request: "pattern: '^[a-f«¦0-9»]+$'", rules: [request-limit-loosened]}
narrower request pattern:
  request: "pattern: '^[a-f«0-9¦»]+$'"
  rules: [request-limit-tightened]
  detail: The new pattern rejects `"0"`.
invisible example:
  request: "pattern: '^[a«\\r¦»]$'"
  rules: [request-limit-tightened]
  detail: The new pattern rejects `"\u000d"`.
anchor added: {request: "pattern: '^id«¦$»'", rules: [request-limit-tightened]}
wider response pattern: {response: "pattern: '^[a-f«¦0-9»]+$'", rules: [response-limit-loosened]}
narrower response pattern: {response: "pattern: '^[a-f«0-9¦»]+$'", rules: [response-limit-tightened]}
different response pattern: {response: "pattern: '^«a¦b»'", rules: [response-limit-tightened, response-limit-loosened]}
equivalent unanchored pattern: {response: "pattern: '«[0-9]+¦\\d»'", rules: [pattern-rewritten]}
pattern that matches everything: {request: "type: string«¦, pattern: '[a-z]*'»", rules: [pattern-rewritten]}
pattern repeats the length limits: {request: "minLength: 2, maxLength: 5, pattern: '^a«*¦{2,5}»$'", rules: [pattern-rewritten]}
pattern below maxLength: {request: "maxLength: 5, pattern: '^a«*¦{0,4}»$'", rules: [request-limit-tightened]}
pattern accepts the enum: {request: "enum: [ab, ac]«¦, pattern: ^a»", rules: [pattern-rewritten]}
pattern rejects an enum value: {request: "enum: [ab, ac]«¦, pattern: b»", rules: [request-limit-tightened]}
lookahead in a request:
  request: "pattern: '^«¦(?!x)»\\w+$'"
  rules: [request-pattern-undecided]
  detail: The comparison does not support `(?!` in a pattern.
lookahead in a response: {response: "pattern: '^«¦(?!x)»\\w+$'", rules: [response-pattern-may-be-looser, response-pattern-may-be-tighter]}
lookahead on a free string: {request: "type: string«¦, pattern: '^(?!x)'»", rules: [request-limit-tightened]}
lookahead removed: {request: "type: string«, pattern: '^(?!x)'¦»", rules: [request-limit-loosened]}
wider pattern under not: {request: "not: {pattern: '^[a«¦b»]'}", rules: [request-limit-loosened, response-limit-loosened]}
wider variant stays disjoint: {request: "oneOf: [{pattern: '^[a-z«¦_»]+$'}, {pattern: '^\\d+$'}]", rules: [request-limit-loosened]}
wider variant overlaps: {request: "oneOf: [{pattern: '^[a-z«¦1»]+$'}, {pattern: '^\\d+$'}]", rules: [request-limit-loosened, variants-may-overlap]}
narrower pattern between slashes:
  request: "pattern: '/^[a-«z¦c»]+$/'"
  rules: [request-pattern-undecided]
  detail: A pattern matches no string; check it for enclosing slashes or quotes.
long example:
  request: "pattern: '^a{1,«20¦11»}$'"
  rules: [request-limit-tightened]
  detail: The new pattern rejects `"aaaaaaaaaaaa"` (12 characters).

# Notation of numbers
default with a decimal point: {request: "default: 10«¦.0»", rules: []}
default with another value: {request: "default: 10«¦.5»", rules: [default-changed]}
default becomes a string: {request: "default: «10¦'10'»", rules: [default-changed]}
default beyond double precision: {request: "default: 900719925474099«2¦3»", rules: [default-changed]}
nested default with an exponent: {request: "default: {sizes: [«100¦1.0e+2»]}", rules: []}
server default with a decimal point: {parameters: "{name: size, in: query, x-server-default: 10«¦.0»}", rules: []}
enum with decimal points: {response: "type: number, enum: [1«¦.0», 2.5]", rules: []}
enum with decimal points loses a value: {request: "type: number, enum: [«1, 2¦1.0»]", rules: [request-enum-value-removed]}
untyped constant with a decimal point: {response: "const: 1«¦.0»", rules: []}
constant variants with decimal points: {request: "oneOf: [{const: 1«¦.0»}, {const: 2«¦.0»}]", rules: []}
intersected enums with decimal points: {request: "type: number, allOf: [{enum: [1, 2]}, {enum: [1«¦.0», 2]}]", rules: []}
limits with decimal points: {request: "minLength: 0«¦.0», maximum: 5«¦.0», multipleOf: 2«¦.0»", rules: []}
extension with a decimal point: {operation: "x-rate: 5«¦.0», x-long-poll: {seconds: 5«¦.0»}", extension: x-rate, rules: []}
unused schema with a decimal point: {request: "type: string", components: "schemas: {Size: {maximum: 5«¦.0»}}", rules: []}

# Media types
charset added: {content: "'text/csv«¦;Charset=\"UTF-8\"»': {}, text/html: {}", rules: [media-type-rewritten]}
parameters reordered: {content: "'text/csv;«a=1;b=2¦b=2;a=1»': {}", rules: [media-type-rewritten]}
charset changed: {content: "'text/csv;charset=«utf-8¦utf-16»': {}", rules: [response-media-type-removed, response-media-type-added]}
version changed: {content: "'application/json;v=«1¦2»': {}", rules: [response-media-type-removed, response-media-type-added]}
charset removed and schema changed:
  content: "'application/json«;charset=utf-8¦»': {schema: {type: «string¦integer»}}"
  rules: [media-type-rewritten, response-type-changed]
charset of a part: {content: "multipart/mixed: {encoding: {a: {contentType: 'text/plain«¦; charset=utf-8»'}}}", rules: []}

# Case-insensitive and ignored names
ignored parameter added: {parameters: "«¦{name: accept, in: header, required: true}»", rules: [ignored-header-changed]}
ignored parameter removed: {parameters: "«{name: Content-Type, in: header}¦»", rules: [ignored-header-changed]}
ignored name in the query: {parameters: "«{name: accept, in: query}¦»", rules: [parameter-removed]}
ignored response header: {operation: "responses: {200: {headers: {«Content-Type: {}¦»}}}", rules: [ignored-header-changed]}
Authorization response header: {operation: "responses: {200: {headers: {«Authorization: {}¦»}}}", rules: [response-header-removed]}
case of a status range: {operation: "responses: {«2xx¦2XX»: {}}", rules: [response-status-regrouped]}
case of an HTTP scheme: {document: "components: {securitySchemes: {a: {type: http, scheme: «Basic¦basic»}}}", rules: []}
case of a key header: {document: "components: {securitySchemes: {a: {type: apiKey, in: header, name: «Key¦key»}}}", rules: []}
case of a key cookie: {document: "components: {securitySchemes: {a: {type: apiKey, in: cookie, name: «Key¦key»}}}", rules: [security-tightened]}
case of a host: {operation: "servers: [{url: '«HTTPS://Zoo¦https://zoo».example'}]", rules: []}
case of a base path: {operation: "servers: [{url: 'https://zoo.example/«A¦a»'}]", rules: [server-url-removed, server-url-added]}

# Security schemes
scheme renamed:
  operation: "security: [{«a¦b»: []}]"
  components: "securitySchemes: {«a¦b»: {type: apiKey, in: header, name: «Key¦key»}}"
  rules: [security-scheme-renamed]
scheme replaced:
  operation: "security: [{«a¦b»: []}]"
  components: "securitySchemes: {«a¦b»: {type: apiKey, in: header, name: «Key¦Token»}}"
  rules: [security-tightened]
scheme renamed and scope added:
  operation: "security: [{«a¦b»: [«¦write»]}]"
  components: "securitySchemes: {«a¦b»: {type: openIdConnect, openIdConnectUrl: /oidc}}"
  rules: [security-scheme-renamed, security-tightened]
switch between two bearer schemes:
  operation: "security: [{«user¦admin»: []}]"
  components: "securitySchemes: {user: {type: http, scheme: bearer}, admin: {type: http, scheme: bearer}}"
  rules: [security-tightened]

# Path prefixes
prefix moved to the server: {document: "«¦servers: [{url: /api/}], »paths: {«/api¦»/a: {get: {operationId: a}}}", rules: [path-prefix-moved]}
prefix moved from a variable to the paths:
  document: "servers: [{url: '//zoo.example«/{v}¦»'«, variables: {v: {default: v2}}¦»}], paths: {«¦/v2»/a: {get: {operationId: a}}}"
  rules: [path-prefix-moved]
prefix moved to the operation's server:
  document: "paths: {«/api¦»/a: {get: {operationId: a«¦, servers: [{url: /api}]»}}}"
  rules: [path-prefix-moved]
prefix moved without operationId:
  document: "servers: [{url: /«¦api»}], paths: {«/api¦»/a: {get: {}}}"
  rules: [path-prefix-moved, generated-method-renamed]
prefix moved and parameter removed:
  document: "servers: [{url: /«¦api»}], paths: {«/api¦»/a: {get: {operationId: a, parameters: [«{name: q, in: query}¦»]}}}"
  rules: [path-prefix-moved, parameter-removed]
one path never had the prefix:
  document: "servers: [{url: /«¦api»}], paths: {«/api¦»/a: {get: {operationId: a}}, /health: {get: {}}}"
  rules: [server-url-removed, server-url-added]
one server lacks the prefix:
  document: "servers: [{url: //a.example«¦/api»}, {url: //b.example}], paths: {«/api¦»/a: {get: {operationId: a}}}"
  rules: [server-url-removed, server-url-added, operation-removed, operation-added]

# Regrouped parameters
parameters become an object:
  parameters: "«{name: a, in: query, explode: false, schema: {type: string}}¦{name: f, in: query, schema: {properties: {a: {type: string}}}}»"
  rules: [parameter-regrouped]
parameters become a deep object:
  parameters: "«{name: 'f[a]', in: query}¦{name: f, in: query, style: deepObject, schema: {properties: {a: {}}}}»"
  rules: [parameter-regrouped]
object is not exploded:
  parameters: "«{name: a, in: query}¦{name: f, in: query, explode: false, schema: {properties: {a: {}}}}»"
  rules: [parameter-removed, parameter-added]
object loses a field:
  parameters: "«{name: f, in: query, schema: {properties: {a: {}, b: {}}}}¦{name: a, in: query}»"
  rules: [parameter-regrouped, parameter-removed]
object limits a field:
  parameters: "«{name: a, in: query}¦{name: f, in: query, schema: {properties: {a: {maximum: 3}}}}»"
  rules: [parameter-regrouped, request-limit-tightened]
object requires a new field:
  parameters: "«{name: a, in: query}¦{name: f, in: query, schema: {required: [b], properties: {a: {}, b: {}}}}»"
  rules: [parameter-regrouped, parameter-required]
object is required:
  parameters: "«{name: a, in: query}¦{name: f, in: query, required: true, schema: {properties: {a: {}}}}»"
  rules: [parameter-regrouped, parameter-required]
field of an optional object becomes required:
  parameters: "«{name: f, in: query, schema: {required: [a], properties: {a: {}}}}¦{name: a, in: query, required: true}»"
  rules: [parameter-regrouped, parameter-required]
object renamed: {parameters: "{name: «f¦g», in: query, schema: {required: [a], properties: {a: {}}}}", rules: [parameter-regrouped]}
free-form object becomes one parameter:
  parameters: "«{name: f, in: query, schema: {additionalProperties: true, properties: {a: {}}}}¦{name: a, in: query}»"
  rules: [parameter-removed, parameter-added]

# Discriminators; @Name is a reference to a schema
wider target in a request:
  request: "oneOf: [@«Cat¦Feline», @Dog], discriminator: {propertyName: k, mapping: {cat: «Cat¦Feline»}}"
  components: "schemas: {Cat: {maxProperties: 3}, Feline: {maxProperties: 4}, Dog: {type: object}}"
  rules: [discriminator-target-renamed, request-limit-loosened]
wider target in a response:
  response: "oneOf: [@«Cat¦Feline», @Dog], discriminator: {propertyName: k, mapping: {cat: «Cat¦Feline»}}"
  components: "schemas: {Cat: {maxProperties: 3}, Feline: {maxProperties: 4}, Dog: {type: object}}"
  rules: [variants-changed, response-variant-added, response-variant-removed]
recursive target renamed:
  response: "allOf: [@Pet]"
  components: >-
    schemas: {Pet: {oneOf: [@«Cat¦Feline», @Dog], discriminator: {propertyName: k, mapping: {cat: «Cat¦Feline»}}},
    «Cat¦Feline»: {properties: {friend: @Pet}}, Dog: {type: object}}
  rules: [discriminator-target-renamed, schema-renamed]
renamed target loses a value:
  request: "oneOf: [@«Cat¦Feline», @Dog], discriminator: {propertyName: k, mapping: {cat: «Cat, kitten: Cat¦Feline»}}"
  components: "schemas: {«Cat¦Feline»: {maxProperties: 3}, Dog: {type: object}}"
  rules: [variants-changed, schema-renamed]
targets swapped:
  request: "oneOf: [@Cat, @Dog], discriminator: {propertyName: k, mapping: {cat: «Cat¦Dog», dog: «Dog¦Cat»}}"
  components: "schemas: {Cat: {maxProperties: 3}, Dog: {maxProperties: 3}}"
  rules: [variants-changed]

# Deprecation; PAST and FUTURE are deprecations with such a sunset
parameter retired: {days: 30, parameters: "«{name: a, in: query, PAST}¦»", rules: [parameter-retired]}
parameter removed without the option: {parameters: "«{name: a, in: query, PAST}¦»", rules: [parameter-removed]}
parameter removed early: {days: 30, parameters: "«{name: a, in: query, FUTURE}¦»", rules: [parameter-removed]}
request property retired: {days: 30, request: "properties: {«a: {PAST}¦»}", rules: [request-property-retired]}
response property retired: {days: 30, response: "properties: {«a: {PAST}¦»}", rules: [response-property-retired]}
property removed during the notice: {days: 99999, response: "properties: {«a: {PAST}¦»}", rules: [response-property-removed]}
value retired: {days: 30, request: "enum: [a«, b¦»], x-deprecated-enum-values: {«b: {PAST}¦»}", rules: [request-enum-value-retired]}
other value removed: {days: 30, request: "enum: [«a, ¦»b], x-deprecated-enum-values: {b: {PAST}}", rules: [request-enum-value-removed]}
known value retired:
  days: 30
  response: "x-extensible-enum: [a«, b¦»], x-deprecated-enum-values: {b: {x-sunset: 2021-01-01}}"
  rules: [response-known-value-retired]
value deprecated too late:
  days: 30
  request: "enum: [a, b]«¦, x-deprecated-enum-values: {b: {x-sunset: 2021-01-01}}»"
  rules: [enum-value-deprecated, sunset-added, sunset-too-soon]
constant retired and another deprecated:
  days: 30
  request: "oneOf: [«{const: a, PAST}, ¦»{const: b«¦, FUTURE»}, {const: c}]"
  rules: [request-variant-retired, enum-value-deprecated, sunset-added]
constant retired and another added: {days: 30, request: "oneOf: [{const: «a, PAST¦b»}, {const: c}]",
  rules: [request-enum-value-retired, request-enum-value-added]}
constant removed early: {days: 30, request: "oneOf: [«{const: a, FUTURE}, ¦»{const: b}]", rules: [request-variant-removed]}

# OpenAPI 3.2
query operation: {document: "paths: {/a: {query: {requestBody: {required: «false¦true»}}}}", rules: [request-body-required]}
additional operation: {document: "paths: {/a: {additionalOperations: {«COPY¦MOVE»: {}}}}", rules: [operation-removed, operation-added]}
querystring renamed and limited:
  parameters: "{name: «a¦b», in: querystring, content: {application/json: {schema: {maxItems: «3¦2»}}}}"
  rules: [path-parameter-renamed, request-limit-tightened]
parameters become a querystring:
  parameters: "«{name: a, in: query}¦{name: q, in: querystring, content: {application/x-www-form-urlencoded: {schema: {properties: {a: {}}}}}}»"
  rules: [parameter-regrouped]
parameters become a JSON querystring:
  parameters: "«{name: a, in: query}¦{name: q, in: querystring, content: {application/json: {schema: {properties: {a: {}}}}}}»"
  rules: [parameter-removed, parameter-added]
item of a shared media type:
  content: "application/jsonl: {$ref: '#/components/mediaTypes/Lines'}"
  components: "mediaTypes: {Lines: {itemSchema: @Line}}, schemas: {Line: {properties: {«a: {}¦»}}}"
  rules: [response-property-removed]
array becomes itemSchema: {content: "application/jsonl: {«schema: {type: array, items: {type: number}}¦itemSchema: {type: number}»}", rules: []}
item becomes itemSchema: {content: "application/jsonl: {«schema¦itemSchema»: {type: object, required: [a]}}", rules: []}
itemSchema removed: {content: "application/jsonl: {«itemSchema: {type: object}¦»}", rules: [response-type-changed]}
limit beside itemSchema: {content: "application/jsonl: {itemSchema: {}, schema: {maxItems: «2¦3»}}", rules: [response-limit-loosened]}
item encoding: {content: "multipart/mixed: {itemEncoding: {contentType: image/«png¦gif»}}", rules: [encoding-changed]}
default mapping removed:
  request: "oneOf: [@Cat, @Dog], discriminator: {propertyName: k«, defaultMapping: Cat¦»}"
  components: "schemas: {Cat: {maxProperties: 3}, Dog: {type: object}}"
  rules: [variants-changed]

# SDK extensions
configured extension under a rewritten media type:
  extension: x-unit
  content: "'text/csv«¦; charset=utf-8»': {schema: {x-unit: «g¦kg»}}"
  rules: [media-type-rewritten, extension-tightened]
pagination added: {response: "«¦x-page: {items: pets}»", rules: [sdk-extension-added]}
retry changed: {operation: "x-repeat: {«always¦never»: true}", rules: [sdk-extension-changed]}
generated value removed: {request: "properties: {a: {«x-made-by-client: true¦»}}", rules: [sdk-extension-removed]}
configured extension: {extension: x-long-poll, operation: "x-long-poll: «wait¦timeout»", rules: [extension-tightened]}
