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

# Discriminator values
unmapped response variant renamed:
  response: "oneOf: [«@Cat¦@Kitten», @Dog], discriminator: {propertyName: is}"
  components: "schemas: {«Cat¦Kitten»: {properties: {is: {}, lives: {}}}, Dog: {properties: {is: {}}}}"
  rules: [response-variant-added, response-variant-removed, schema-renamed]
unmapped request variant renamed:
  request: "oneOf: [«@Cat¦@Kitten», @Dog], discriminator: {propertyName: is}"
  components: "schemas: {«Cat¦Kitten»: {properties: {is: {}, lives: {}}}, Dog: {properties: {is: {}}}}"
  rules: [request-variant-added, request-variant-removed, schema-renamed]
variant renamed together with its mapped value:
  response: "oneOf: [«@Cat¦@Kitten», @Dog], discriminator: {propertyName: is, mapping: {«cat: Cat¦kitten: Kitten»}}"
  components: "schemas: {«Cat¦Kitten»: {properties: {is: {}, lives: {}}}, Dog: {properties: {is: {}}}}"
  rules: [response-variant-added, response-variant-removed, schema-renamed]
variant renamed under an inherited discriminator:
  response: "oneOf: [«@Cat¦@Kitten», @Dog]"
  components: "schemas: {Pet: {discriminator: {propertyName: is}}, «Cat¦Kitten»: {allOf: [@Pet], maxProperties: 2}, Dog: {allOf: [@Pet]}}"
  rules: [response-variant-added, response-variant-removed, schema-renamed]
renamed variant fixes its own value:
  response: "oneOf: [«@Cat¦@Kitten», @Dog], discriminator: {propertyName: is}"
  components: "schemas: {«Cat¦Kitten»: {properties: {is: {const: cat}}}, Dog: {properties: {is: {const: dog}}}}"
  rules: [schema-renamed]
new variant with the structure of another:
  response: "oneOf: [@Cat, @Dog«¦, @Wolf»], discriminator: {propertyName: is}"
  components: "schemas: {Cat: {properties: {is: {}, lives: {}}}, Dog: {properties: {is: {}}}«¦, Wolf: {properties: {is: {}}}»}"
  rules: [response-variant-added, schema-added]
second value for a response variant:
  response: "oneOf: [@Cat, @Dog], discriminator: {propertyName: is, mapping: {cat: Cat«¦, kitten: Cat»}}"
  components: "schemas: {Cat: {properties: {is: {}, lives: {}}}, Dog: {properties: {is: {}}}}"
  rules: [response-variant-added]

# Closed responses
property added to a closed response: {response: "additionalProperties: false, properties: {«¦a: {}»}", rules: [response-forbidden-property-added]}
property added under unevaluatedProperties:
  response: "unevaluatedProperties: false, allOf: [{properties: {«¦a: {}»}}]"
  rules: [response-forbidden-property-added]
property added while the response is opened:
  response: "«additionalProperties: false¦properties: {a: {}}»"
  rules: [response-forbidden-property-added, response-opened]
property added while the response is closed:
  response: "«¦additionalProperties: false, properties: {a: {}}»"
  rules: [response-property-added, response-closed]
added property matches a pattern:
  response: "additionalProperties: false, patternProperties: {^a: {}}, properties: {«¦age: {}»}"
  rules: [response-property-added]
added property fits the map's values:
  response: "additionalProperties: {type: string}, properties: {«¦a: {type: string, format: date}»}"
  rules: [response-property-added]
added property contradicts the map's values:
  response: "additionalProperties: {type: string}, properties: {«¦a: {type: integer}»}"
  rules: [response-forbidden-property-added]
property added to a closed request: {request: "additionalProperties: false, properties: {«¦a: {}»}", rules: [request-property-added]}

# Path parameters
path parameters swapped:
  document: "paths: {'/«{owner}/{pet}¦{pet}/{owner}»': {get: {parameters: [{in: path, name: owner}, {in: path, name: pet}]}}}"
  rules: [path-parameter-moved]
path parameters swapped and one renamed:
  document: "paths: {'/«{owner}/{pet}¦{pet}/{user}»': {get: {parameters: [{in: path, name: «owner¦user»}, {in: path, name: pet}]}}}"
  rules: [path-parameter-moved]
generic name moves by renaming:
  document: "paths: {'/«{id}/{pet_id}¦{ownerId}/{id}»': {get: {parameters: [{in: path, name: «id¦ownerId»}, {in: path, name: «pet_id¦id»}]}}}"
  rules: [path-parameter-renamed]
generic name moves beside plain names:
  document: "paths: {'/«{name}/{pet}¦{owner}/{name}»': {get: {parameters: [{in: path, name: «name¦owner»}, {in: path, name: «pet¦name»}]}}}"
  rules: [path-parameter-renamed]
generic names swapped:
  document: "paths: {'/«{id}/{name}¦{name}/{id}»': {get: {parameters: [{in: path, name: id}, {in: path, name: name}]}}}"
  rules: [path-parameter-moved]
path parameter declared late:
  document: "paths: {'/{owner}/{pet}': {get: {parameters: [«¦{in: path, name: owner, required: true}, »{in: path, name: pet}]}}}"
  rules: [keyword-without-effect]
declaration of a path parameter removed:
  document: "paths: {'/{pet}': {get: {parameters: [«{in: path, name: pet}¦»]}}}"
  rules: [keyword-without-effect]

# Serialisation
object parameter becomes JSON:
  parameters: "{in: query, name: q, «schema: {type: object}¦content: {application/json: {schema: {type: object}}}»}"
  rules: [parameter-style-changed]
string header becomes JSON:
  parameters: "{in: header, name: q, «schema: {type: string}¦content: {application/json: {schema: {type: string}}}»}"
  rules: [parameter-style-changed]
JSON parameter gets a style:
  parameters: "{in: query, name: q, «content: {application/json: {schema: {type: object}}}¦schema: {type: object}»}"
  rules: [request-media-type-removed]
integer parameter becomes JSON with a limit:
  parameters: "{in: query, name: q, «schema: {type: integer}¦content: {application/json: {schema: {type: integer, minimum: 1}}}»}"
  rules: [keyword-without-effect, request-limit-tightened]
plain text parameter gets a style:
  parameters: "{in: query, name: q, «content: {text/plain: {schema: {type: string}}}¦schema: {type: string}»}"
  rules: [keyword-without-effect]
explode on a string: {parameters: "{in: query, name: q, schema: {type: string}«¦, explode: false»}", rules: [keyword-without-effect]}
explode on an untyped enum: {parameters: "{in: query, name: q, schema: {enum: [a, 1]}«¦, explode: false»}", rules: [keyword-without-effect]}
explode on an array: {parameters: "{in: query, name: q, schema: {type: array}«¦, explode: false»}", rules: [parameter-style-changed]}
explode on any type: {parameters: "{in: query, name: q, schema: {}«¦, explode: false»}", rules: [parameter-style-changed]}
explode on a string or array:
  parameters: "{in: query, name: q, schema: {anyOf: [{type: string, maxLength: 3}, {type: array}]}«¦, explode: false»}"
  rules: [parameter-style-changed]
explode on an array in a header: {parameters: "{in: header, name: q, schema: {type: array}«¦, explode: true»}", rules: [keyword-without-effect]}
delimiter of an exploded array:
  parameters: "{in: query, name: q, schema: {type: array}, explode: true«¦, style: pipeDelimited»}"
  rules: [keyword-without-effect]
delimiter of a joined array:
  parameters: "{in: query, name: q, schema: {type: array}, explode: false«¦, style: pipeDelimited»}"
  rules: [parameter-style-changed]
allowReserved on an integer: {parameters: "{in: query, name: q, schema: {type: integer}«¦, allowReserved: true»}", rules: [keyword-without-effect]}
explode on a string in a form:
  operation: "requestBody: {content: {multipart/form-data: {schema: {properties: {a: {type: string}}}«¦, encoding: {a: {explode: false}}»}}}"
  rules: [keyword-without-effect]
explode on an array in a form:
  operation: "requestBody: {content: {multipart/form-data: {schema: {properties: {a: {type: array}}}«¦, encoding: {a: {explode: false}}»}}}"
  rules: [encoding-changed]

# Dynamic references
dynamic target changes its type:
  response: "items: {$dynamicRef: '#T'}, $defs: {t: {$dynamicAnchor: T, type: «string¦integer»}}"
  rules: [response-type-changed]
type argument of a generic changes:
  response: "allOf: [@Pets]"
  components: >-
    schemas: {List: {items: {$dynamicRef: '#T'}, $defs: {t: {$dynamicAnchor: T}}}, Pet: {properties: {«name: {}¦»}},
    Pets: {$ref: '#/components/schemas/List', $defs: {t: {$dynamicAnchor: T, $ref: '#/components/schemas/Pet'}}}}
  rules: [response-property-removed]
type argument beside the reference changes:
  request: "$ref: '#/components/schemas/List', $defs: {t: {$dynamicAnchor: T, maxLength: «9¦5»}}"
  components: "schemas: {List: {items: {$dynamicRef: '#T'}, $defs: {t: {$dynamicAnchor: T}}}}"
  rules: [request-limit-tightened]
another instance of the generic is used:
  response: "allOf: [«@Names¦@Ages»]"
  components: >-
    schemas: {List: {items: {$dynamicRef: '#T'}},
    Names: {allOf: [@List], $defs: {t: {$dynamicAnchor: T, type: string}}}, Ages: {allOf: [@List], $defs: {t: {$dynamicAnchor: T, type: integer}}}}
  rules: [response-type-changed]
dynamic target is another component:
  response: "items: {$dynamicRef: '#pet'}"
  components: "schemas: {Pet: {$dynamicAnchor: pet, type: «string¦integer»}}"
  rules: [response-type-changed]
recursive dynamic target:
  response: "allOf: [@Tree]"
  components: "schemas: {Tree: {$dynamicAnchor: node, properties: {«name: {}, ¦»child: {$dynamicRef: '#node'}}}}"
  rules: [response-property-removed]

# Defaults
default of a required property: {request: "required: [a], properties: {a: {default: «1¦2»}}", rules: [default-unused]}
default of a property that becomes optional:
  request: "«required: [a], ¦»properties: {a: {default: «1¦2»}}"
  rules: [request-property-optional, default-unused]
default inside a required property: {request: "required: [a], properties: {a: {properties: {b: {default: «1¦2»}}}}", rules: [default-changed]}
shared default of a required property:
  request: "required: [a], properties: {a: @Size}"
  components: "schemas: {Size: {default: «1¦2»}}"
  rules: [default-unused]
shared default of a required and an optional property:
  request: "required: [a], properties: {a: @Size, b: @Size}"
  components: "schemas: {Size: {default: «1¦2»}}"
  rules: [default-changed]
default of a required parameter: {parameters: "{in: query, name: q, required: true, schema: {«default: ''¦»}}", rules: [default-unused]}

# Statuses
error listed beside the default:
  operation: "responses: {204: {}, default: {headers: {A: {}}, content: {application/json: {}}}«¦, 409: {}»}"
  rules: [response-status-added]
error listed beside its range: {operation: "responses: {4XX: {content: {application/json: {}}}«¦, 409: {}»}", rules: [response-status-added]}
listed error has another body:
  operation: "responses: {default: {content: {text/csv: {}}}«¦, 409: {content: {text/html: {}}}»}"
  rules: [response-status-added, response-media-type-added, response-media-type-removed]
first success status: {operation: "responses: {404: {}«¦, 201: {}»}", rules: [response-status-added]}
first success status contradicts the default:
  operation: "responses: {default: {content: {application/json: {schema: {type: object}}}}«¦, 204: {}»}"
  rules: [response-status-added, response-media-type-removed]
success status beside a redirect: {operation: "responses: {302: {}«¦, 200: {}»}", rules: [response-success-status-added]}
default response becomes the success status:
  operation: "responses: {«default¦200»: {content: {application/json: {schema: {type: «string¦integer»}}}}}"
  rules: [response-status-regrouped, response-status-added, response-type-changed]

# Null
query parameter loses null: {parameters: "{in: query, name: q, schema: {type: [boolean«, 'null'¦»]}}", rules: [keyword-without-effect]}
shared schema loses null in a parameter and a body:
  operation: "parameters: [{in: query, name: q, schema: @Flag}], requestBody: {content: {application/json: {schema: @Flag}}}"
  components: "schemas: {Flag: {type: [boolean«, 'null'¦»]}}"
  rules: [request-null-refused]
JSON parameter loses null:
  parameters: "{in: query, name: q, content: {application/json: {schema: {type: [boolean«, 'null'¦»]}}}}"
  rules: [request-null-refused]
nullable request becomes untyped: {request: "«type: [string, 'null']¦»", rules: [request-type-widened]}
untyped response becomes nullable: {response: "«¦type: [string, 'null']»", rules: [response-type-narrowed]}
implied object becomes nullable: {response: "properties: {a: {}}«¦, type: [object, 'null']»", rules: [response-null-allowed]}

# Enums as constants
response enum becomes constants: {response: "«type: string, enum: [a, b]¦oneOf: [{const: a, title: A}, {const: b, title: B}]»", rules: []}
request constants become an enum: {request: "«anyOf: [{const: 1}, {const: 2}]¦type: integer, enum: [2, 1]»", rules: []}
constants add a response value: {response: "«enum: [a, b]¦oneOf: [{const: a}, {const: b}, {const: c}]»", rules: [response-enum-value-added]}
constants omit a request value: {request: "«enum: [a, b, c]¦oneOf: [{const: a}, {const: b}]»", rules: [request-enum-value-removed]}

# Implied limits
bounds of int32: {request: "format: int32«¦, minimum: -2147483648, maximum: 2147483647»", rules: [keyword-without-effect]}
bound within int32: {request: "format: int32«¦, maximum: 2147483646»", rules: [request-limit-tightened]}
exclusive bound at the end of int32: {request: "format: int32«¦, exclusiveMaximum: 2147483647»", rules: [request-limit-tightened]}
response loses the bound of its format: {response: "format: uint8«, minimum: 0¦»", rules: [keyword-without-effect]}
length of every enum value: {request: "enum: [a, bc]«¦, minLength: 1, maxLength: 2»", rules: [keyword-without-effect]}
length below an enum value: {request: "enum: [a, bc]«¦, maxLength: 1»", rules: [request-limit-tightened]}
length of a UUID: {request: "format: uuid«¦, maxLength: 36»", rules: [keyword-without-effect]}
lengths of the pattern: {request: "pattern: '^a{2,4}$'«¦, minLength: 2, maxLength: 4»", rules: [keyword-without-effect]}
length below the pattern: {request: "pattern: '^a{2,4}$'«¦, maxLength: 3»", rules: [request-limit-tightened]}
length above the pattern: {request: "pattern: '^a{2,4}$'«¦, minLength: 3»", rules: [request-limit-tightened]}
integer is a multiple of one: {request: "type: integer«¦, multipleOf: 1»", rules: [keyword-without-effect]}
required properties imply a minimum: {request: "required: [a]«¦, minProperties: 1»", rules: [keyword-without-effect]}
string limits on a newly allowed string: {request: "type: «integer¦[integer, string], pattern: '^1', minLength: 1»", rules: [request-type-widened]}
number limit beside a newly allowed string:
  request: "type: «integer¦[integer, string], minimum: 1»"
  rules: [request-type-widened, request-limit-tightened]
items of a newly allowed array: {request: "type: «string¦[string, array], items: {type: string}, minItems: 1»", rules: [request-type-widened]}
properties of a newly allowed object: {request: "type: «string¦[string, object], required: [a]»", rules: [request-type-widened]}
implied object becomes a string: {response: "«properties: {a: {}}¦type: string»", rules: [response-type-narrowed, response-property-removed]}
limits of a type that a response loses: {response: "type: «[integer, string], maxLength: 3¦integer»", rules: [response-type-narrowed]}

# Server templates
server becomes a template:
  document: "paths: {}, servers: [{url: «'https://a.test'¦'https://{zone}.test', variables: {zone: {default: b, enum: [a, b]}}»}]"
  rules: [server-url-added]
template omits the old server:
  document: "paths: {}, servers: [{url: «'https://c.test'¦'https://{zone}.test', variables: {zone: {default: b, enum: [a, b]}}»}]"
  rules: [server-url-added, server-url-removed]
server variable renamed:
  document: "paths: {}, servers: [{url: 'https://{«zone¦region»}.test', variables: {«zone¦region»: {default: a}}}]"
  rules: [server-url-added]
free server variable is fixed:
  document: "paths: {}, servers: [{url: «'https://{zone}.test', variables: {zone: {default: a}}¦'https://a.test'»}]"
  rules: [server-url-added, server-url-removed]
default port written out: {document: "paths: {}, servers: [{url: 'https://a.test«¦:443»/v1'}]", rules: [server-url-added]}

# Media type ranges
response narrows from a range: {content: "'«*/*¦image/png»': {}", rules: [media-type-covered, response-media-type-added]}
response narrows from a range and changes:
  content: "'«application/*¦application/json»': {schema: {type: «string¦integer»}}"
  rules: [media-type-covered, response-media-type-added, response-type-changed]
object response narrows to XML:
  content: "'«*/*¦application/xml»': {schema: {type: object}}"
  rules: [response-media-type-removed, response-media-type-added]
object response narrows to JSON:
  content: "'«*/*¦application/json»': {schema: {type: object}}"
  rules: [media-type-covered, response-media-type-added]
response leaves its range: {content: "'«text/*¦image/png»': {}", rules: [response-media-type-removed, response-media-type-added]}
response widens to a range: {content: "'«image/png¦*/*»': {}", rules: [response-media-type-removed, response-media-type-added]}
request widens to a range and changes:
  operation: "requestBody: {content: {'application/«a¦*»+json': {schema: {maxLength: «9¦5»}}}}"
  rules: [media-type-covered, request-media-type-added, request-limit-tightened]
request narrows from a range:
  operation: "requestBody: {content: {'«*/*¦text/csv»': {}}}"
  rules: [request-media-type-removed, request-media-type-added]

# Credentials as parameters and as schemes
Authorization parameter added: {parameters: "«¦{name: authorization, in: header, required: true}»", rules: [parameter-required]}
Authorization parameter becomes required:
  parameters: "{name: Authorization, in: header, required: «false¦true»}"
  rules: [parameter-required, ignored-header-changed]
Authorization parameter repeats the scheme:
  operation: "security: [{a: []}], parameters: [«¦{name: Authorization, in: header, required: true}»]"
  components: "securitySchemes: {a: {type: http, scheme: bearer}}"
  rules: [keyword-without-effect]
Authorization parameter ends anonymous access:
  operation: "security: [{a: []}, {}], parameters: [«¦{name: Authorization, in: header, required: true}»]"
  components: "securitySchemes: {a: {type: http, scheme: bearer}}"
  rules: [parameter-required]
Authorization parameter becomes a scheme:
  operation: "«parameters: [{name: Authorization, in: header, required: true}]¦security: [{a: []}]»"
  components: "securitySchemes: {a: {type: http, scheme: bearer}}"
  rules: [ignored-header-changed, security-harmless]
key parameter becomes a scheme:
  operation: "«parameters: [{name: token, in: query, required: true}]¦security: [{a: []}]»"
  components: "securitySchemes: {a: {type: apiKey, in: query, name: token}}"
  rules: [parameter-regrouped, security-harmless]
optional key parameter becomes a required scheme:
  operation: "«parameters: [{name: token, in: query}]¦security: [{a: []}]»"
  components: "securitySchemes: {a: {type: apiKey, in: query, name: token}}"
  rules: [parameter-regrouped, security-tightened]
key parameter becomes a scheme in another location:
  operation: "«parameters: [{name: token, in: cookie, required: true}]¦security: [{a: []}]»"
  components: "securitySchemes: {a: {type: apiKey, in: query, name: token}}"
  rules: [parameter-removed, security-tightened]
scheme becomes a key parameter:
  operation: "«security: [{a: []}]¦parameters: [{name: token, in: query, required: true}]»"
  components: "securitySchemes: {a: {type: apiKey, in: query, name: token}}"
  rules: [keyword-without-effect, security-harmless]
Authorization parameter becomes a scheme with a scope:
  operation: "«parameters: [{name: Authorization, in: header, required: true}]¦security: [{a: [feed]}]»"
  components: "securitySchemes: {a: {type: openIdConnect, openIdConnectUrl: /oidc}}"
  rules: [ignored-header-changed, security-tightened]
anonymous access allowed:
  operation: "security: [{a: []}«¦, {}»]"
  components: "securitySchemes: {a: {type: apiKey, in: query, name: token}}"
  rules: [security-loosened]
new scheme as an alternative:
  operation: "security: [{a: []}«¦, {b: []}»]"
  components: "securitySchemes: {a: {type: mutualTLS}«¦, b: {type: http, scheme: basic}»}"
  rules: [security-harmless]
first scope of a document: {operation: "«¦x-scopes: [feed]»", rules: [scopes-introduced]}
name of an HTTP scheme: {document: "components: {securitySchemes: {a: {type: http, scheme: basic«, name: Login¦»}}}", rules: []}
scheme and flows of a key:
  document: "components: {securitySchemes: {a: {type: apiKey, in: query, name: k«, scheme: bearer, flows: {password: {}}¦»}}}"
  rules: []
URL that a flow does not use:
  document: "components: {securitySchemes: {a: {type: oauth2, flows: {password: {tokenUrl: /t«, authorizationUrl: /a¦»}}}}}"
  rules: []
URL that a flow uses:
  document: "components: {securitySchemes: {a: {type: oauth2, flows: {password: {tokenUrl: /«t¦token»}}}}}"
  rules: [security-tightened]
refresh URL added:
  document: "components: {securitySchemes: {a: {type: oauth2, flows: {password: {tokenUrl: /t«¦, refreshUrl: /r»}}}}}"
  rules: [security-harmless]

# Media types of parts
request part accepts another type:
  operation: "requestBody: {content: {multipart/mixed: {encoding: {a: {contentType: 'text/csv«¦, text/html»'}}}}}"
  rules: [media-type-covered]
request part accepts a range:
  operation: "requestBody: {content: {multipart/mixed: {encoding: {a: {contentType: 'text/«csv¦*»'}}}}}"
  rules: [media-type-covered]
request part loses a type:
  operation: "requestBody: {content: {multipart/mixed: {encoding: {a: {contentType: 'text/csv«, text/html¦»'}}}}}"
  rules: [encoding-changed]
response part gains a type: {content: "multipart/mixed: {encoding: {a: {contentType: 'text/csv«¦, text/html»'}}}", rules: [encoding-changed]}
response part loses a type: {content: "multipart/mixed: {encoding: {a: {contentType: 'text/csv«, text/html¦»'}}}", rules: [media-type-covered]}
default type of a part written out:
  content: "multipart/mixed: {schema: {properties: {a: {type: object}}}«¦, encoding: {a: {contentType: application/json}}»}"
  rules: []
header of a part: {content: "multipart/mixed: {encoding: {a: {headers: {«¦Digest: {required: true}»}}}}", rules: [not-compared]}

# Values that are sent as text
text header becomes a boolean:
  operation: "responses: {200: {headers: {Fed: {schema: {type: «string¦boolean»}}}}}"
  rules: [response-type-narrowed]
text header becomes a list:
  operation: "responses: {200: {headers: {Ages: {schema: {type: «string¦array, items: {type: integer}»}}}}}"
  rules: [response-type-narrowed]
numeric header becomes text: {operation: "responses: {200: {headers: {Age: {schema: {type: «integer¦string»}}}}}", rules: [response-type-changed]}
date header becomes a number:
  operation: "responses: {200: {headers: {Born: {schema: {type: «string, format: date¦integer»}}}}}"
  rules: [response-type-changed]
listed values lose their quotes:
  parameters: "{name: legs, in: query, schema: {type: «string, enum: ['2', '4']¦integer, enum: [2, 4]»}}"
  rules: [parameter-type-widened]
retyped list of values loses one:
  parameters: "{name: legs, in: query, schema: {type: «string, enum: ['2', '4']¦integer, enum: [2]»}}"
  rules: [request-type-changed]
items of a parameter become text:
  parameters: "{name: ids, in: query, schema: {type: array, items: {type: «integer¦string»}}}"
  rules: [parameter-type-widened]
retyped parameter changes its default:
  parameters: "{name: legs, in: query, schema: {type: «integer, default: 2¦string, default: '4'»}}"
  rules: [parameter-type-widened, default-changed]
default of a parameter loses its quotes: {parameters: "{name: tame, in: query, schema: {type: boolean, default: «'true'¦true»}}", rules: []}
default of a shared schema becomes a list:
  parameters: "{name: ids, in: query, schema: @Ids}"
  components: "schemas: {Ids: {type: array, items: {type: integer}, default: «'7'¦[7]»}}"
  rules: []
server default loses its quotes: {parameters: "{name: size, in: query, x-server-default: «'5'¦5»}", rules: []}
quoted default changes its value: {parameters: "{name: size, in: query, schema: {default: «'5'¦6»}}", rules: [default-changed]}
path parameter cannot be empty: {parameters: "{name: id, in: path, schema: {type: string«¦, minLength: 1»}}", rules: [keyword-without-effect]}
path parameter needs two characters:
  parameters: "{name: id, in: path, schema: {type: string«¦, minLength: 2»}}"
  rules: [request-limit-tightened]
query parameter can be empty: {parameters: "{name: id, in: query, schema: {type: string«¦, minLength: 1»}}", rules: [request-limit-tightened]}
required exploded list cannot be empty:
  parameters: "{name: ids, in: query, required: true, schema: {type: array«¦, minItems: 1»}}"
  rules: [keyword-without-effect]

# The first server
first server that is only a path: {document: "paths: {/a: {get: {}}}«¦, servers: [{url: /v2}]»", rules: [server-url-removed, server-url-added]}
first server of a document: {document: "paths: {/a: {get: {}}}«¦, servers: [{url: 'https://zoo.example/v1'}]»", rules: [server-url-added]}
relative server gains a host: {document: "paths: {}, servers: [{url: '«¦https://zoo.example»/v1'}]", rules: [server-url-added]}
relative server gains a host and another path:
  document: "paths: {}, servers: [{url: '«/v1¦https://zoo.example/v2»'}]"
  rules: [server-url-added, server-url-removed]
server gains a scheme: {document: "paths: {}, servers: [{url: '«¦https:»//zoo.example'}]", rules: [server-url-added]}

# Errors that a default response covered
listed error omits an optional header:
  operation: "responses: {default: {headers: {Retry-After: {}, Trace: {}}}«¦, 404: {headers: {trace: {}}}»}"
  rules: [response-status-added]
listed error omits a required header:
  operation: "responses: {default: {headers: {Retry-After: {required: true}, Trace: {}}}«¦, 404: {headers: {Trace: {}}}»}"
  rules: [response-status-added, response-header-removed]

# Notice of a removal
operation removed without notice: {document: "paths: {/a: {«get: {}¦»}}", rules: [operation-removed], detail: It was not deprecated.}
operation removed after an undated notice:
  document: "paths: {/a: {«get: {deprecated: true}¦»}}"
  rules: [operation-removed]
  detail: It was deprecated.
operation removed after a dated notice:
  document: "paths: {/a: {«get: {PAST}¦»}}"
  rules: [operation-retired]
  detail: It was deprecated on 2020-01-01, with a sunset on 2021-01-01.

# Stability levels
operation becomes beta: {operation: "«¦x-stability-level: beta»", rules: [stability-lowered]}
operation leaves beta: {operation: "«x-stability-level: beta¦»", rules: [stability-raised]}
webhook becomes beta: {document: "webhooks: {fed: {post: {«¦x-stability-level: beta»}}}", rules: [stability-lowered]}
