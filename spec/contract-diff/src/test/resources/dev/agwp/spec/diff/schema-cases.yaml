# Changes to schemas, in the format of rule-cases.yaml. Each compatible change is followed by a similar one that breaks.

# Formats that are only hints
password format added to a request: {request: "type: string«¦, format: password»", rules: [description-changed]}
password format removed from a response: {response: "type: string«, format: password¦»", rules: [description-changed]}
hint replaces a request format: {request: "type: string, format: «email¦password»", rules: [request-format-widened]}
format replaces a request hint: {request: "type: string, format: «password¦uuid»", rules: [request-format-changed]}
hint replaces a response format: {response: "type: string, format: «uuid¦password»", rules: [response-format-changed]}

# Documents that have only components
schema of a collection changes its type:
  document: "components: {schemas: {Order: {properties: {id: {type: «string¦integer»}}}}}"
  rules: [request-type-changed, response-type-changed]
schema of a collection changes its XML name: {document: "components: {schemas: {Order: {xml: {name: «a¦b»}}}}", rules: [encoding-changed]}
parameter of a collection becomes required:
  document: "components: {parameters: {Page: {name: page, in: query«¦, required: true»}}}"
  rules: [parameter-required]
body of a collection becomes required: {document: "components: {requestBodies: {Order: {required: «false¦true»}}}", rules: [request-body-required]}
response of a collection loses a header:
  document: "components: {responses: {Busy: {headers: {«Retry-After: {}¦»}}}}"
  rules: [response-header-removed]
header of a collection becomes optional: {document: "components: {headers: {Tag: {required: «true¦false»}}}", rules: [response-header-optional]}
response of a collection is removed: {document: "components: {responses: {«Busy: {}¦»}}", rules: [schema-removed]}
path item of a collection changes: {document: "components: {pathItems: {Pets: {«get¦put»: {}}}}", rules: [not-compared]}
path item of a collection is reworded: {document: "components: {pathItems: {Pets: {summary: «a¦b»}}}", rules: []}

# Bases that an inline schema extends
subtype of an extended base changes:
  response: "allOf: [@Pet, {properties: {owner: {}}}]"
  components: "schemas: {Pet: {discriminator: {propertyName: kind}}, Cat: {allOf: [@Pet], properties: {«lives: {}¦»}}}"
  rules: [response-property-removed]
subtype of a base with keywords beside its reference changes:
  request: "$ref: '#/components/schemas/Pet', required: [kind]"
  components: "schemas: {Pet: {discriminator: {propertyName: kind}}, Cat: {allOf: [@Pet], maxProperties: «9¦5»}}"
  rules: [request-limit-tightened]
sibling of an extended subtype changes:
  response: "allOf: [@Dog, {properties: {owner: {}}}]"
  components: "schemas: {Pet: {discriminator: {propertyName: kind}}, Dog: {allOf: [@Pet]}, Cat: {allOf: [@Pet], properties: {«lives: {}¦»}}}"
  rules: [unused-schema-changed]

# The required flag on a property
new property with the required flag: {request: "properties: {«¦a: {required: true}»}", rules: [request-required-property-added]}
required flag set beside a reference:
  request: "properties: {a: {$ref: '#/components/schemas/A', required: «false¦true»}}"
  components: "schemas: {A: {properties: {b: {}}}}"
  rules: [request-property-required]
required flag removed from a response: {response: "properties: {a: {«required: true¦»}}", rules: [response-property-optional]}
required flag becomes the list: {request: "properties: {a: {«required: true¦»}}«¦, required: [a]»", rules: []}

# Open enums
known response value renamed:
  response: "anyOf: [{type: string, enum: [«on¦ON»]}, {type: string}]"
  rules: [response-known-value-removed, response-known-value-added]
known response constant removed: {response: "anyOf: [{const: a}«, {const: b}¦», {type: string}]", rules: [response-known-value-removed]}
known response constant retired:
  response: "anyOf: [{const: a}«, {const: b, PAST}¦», {type: string}]"
  days: 30
  rules: [response-known-value-retired]
known values move to the extension: {response: "«anyOf: [{const: a}, {type: string}]¦type: string, x-extensible-enum: [a]»", rules: []}
open enum of constants grows: {response: "anyOf: [{const: a}«¦, {const: b}», {type: string}]", rules: [response-known-value-added]}
open enum of integers grows: {response: "type: integer, anyOf: [{const: 1}«¦, {const: 2}», {type: integer}]", rules: [response-known-value-added]}
constant of another type beside any string:
  response: "anyOf: [{const: a}«¦, {const: 2}», {type: string}]"
  rules: [response-variant-added, response-enum-value-removed]
constant beside a limited string: {response: "anyOf: [{const: a}«¦, {const: long}», {type: string, maxLength: 1}]", rules: [response-variant-added]}
request constants become open: {request: "anyOf: [{const: a}, {const: b}«¦, {type: string}»]", rules: [request-enum-opened]}
response constants become open: {response: "anyOf: [{const: a}, {const: b}«¦, {type: string}»]", rules: [response-enum-opened]}

# Objects that are split into variants, or merged
response split by its tag:
  response: "required: [k], «properties: {k: {enum: [a, b]}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]»"
  rules: [generated-type-changed]
request split by its tag:
  request: "required: [k], «properties: {k: {enum: [a, b]}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]»"
  rules: [generated-type-changed]
response merged:
  response: "required: [k], «oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]¦properties: {k: {enum: [a, b]}}»"
  rules: [generated-type-changed]
response split by a discriminator:
  response: "«allOf: [@Pet]¦oneOf: [@cat, @dog], discriminator: {propertyName: k}»"
  components: >-
    schemas: {Pet: {properties: {k: {enum: [cat, dog]}}}, cat: {allOf: [@Pet], properties: {a: {}}}, dog: {allOf: [@Pet], properties: {b: {}}}}
  rules: [generated-type-changed, schema-inlined, response-property-added]
split response distributes optional properties:
  response: "«properties: {k: {enum: [a, b]}, x: {}}¦oneOf: [{properties: {k: {const: a}, x: {}}}, {properties: {k: {const: b}}}]»"
  rules: [generated-type-changed]
split response distributes a required property:
  response: >-
    «required: [x], properties: {k: {enum: [a, b]}, x: {}}¦oneOf:
    [{required: [x], properties: {k: {const: a}, x: {}}}, {properties: {k: {const: b}}}]»
  rules: [response-property-removed]
split response loses a property:
  response: "«properties: {k: {enum: [a, b]}, x: {}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]»"
  rules: [response-property-removed]
split response gains a kind:
  response: "«properties: {k: {enum: [a, b]}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {enum: [b, c]}}}]»"
  rules: [response-enum-value-added]
split request loses a kind:
  request: "required: [k], «properties: {k: {enum: [a, b, c]}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]»"
  rules: [request-enum-value-removed]
split request closes its tag:
  request: "required: [k], «properties: {k: {type: string}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]»"
  rules: [request-enum-closed]
split request requires more for one kind:
  request: "required: [k], «properties: {k: {enum: [a, b]}}¦oneOf: [{properties: {k: {const: a}}}, {required: [x], properties: {k: {const: b}}}]»"
  rules: [request-property-required]
split request with an optional tag:
  request: "«properties: {k: {enum: [a, b]}}¦oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]»"
  rules: [variants-may-overlap]

# Alternatives of required properties
required property becomes one of two:
  request: "properties: {a: {}, b: {}}, «required: [a]¦anyOf: [{required: [a]}, {required: [b]}]»"
  rules: [request-property-optional, variants-harmless]
optional properties become one of two:
  request: "properties: {a: {}, b: {}}«¦, anyOf: [{required: [a]}, {required: [b]}]»"
  rules: [variants-changed]
required property becomes exactly one of two:
  request: "properties: {a: {}, b: {}}, «required: [a]¦oneOf: [{required: [a]}, {required: [b]}]»"
  rules: [request-property-optional, variants-changed, variants-may-overlap]
required property gets a new exclusive alternative:
  request: "properties: {a: {}«¦, b: {}»}, «required: [a]¦oneOf: [{required: [a]}, {required: [b]}]»"
  rules: [request-property-optional, request-property-added, variants-harmless]
alternative limits the required property:
  request: "properties: {a: {}, b: {}}, «required: [a]¦anyOf: [{required: [a], properties: {a: {maxLength: 1}}}, {required: [b]}]»"
  rules: [request-property-optional, variants-changed]
one of two response properties becomes required:
  response: "properties: {a: {}, b: {}}, «anyOf: [{required: [a]}, {required: [b]}]¦required: [a]»"
  rules: [response-property-required, variants-harmless]
response no longer has one of two properties:
  response: "properties: {a: {}, b: {}}«, anyOf: [{required: [a]}, {required: [b]}]¦»"
  rules: [variants-changed]

# Conditions that every value satisfies
property names are strings: {request: "type: object«¦, propertyNames: {type: string}»", rules: []}
property names are limited: {request: "type: object«¦, propertyNames: {type: string, maxLength: 9}»", rules: [variants-changed]}
unevaluated properties are allowed: {request: "type: object«¦, unevaluatedProperties: true»", rules: []}
unevaluated properties are strings: {request: "type: object«¦, unevaluatedProperties: {type: string}»", rules: [variants-changed]}
array contains anything: {request: "type: array«¦, contains: {}»", rules: [variants-changed]}

# Quoted defaults
default of an integer loses its quotes: {request: "type: integer, default: «'5'¦5»", rules: []}
default beside a reference loses its quotes:
  request: "allOf: [@Flag], default: «'true'¦true»"
  components: "schemas: {Flag: {type: boolean}}"
  rules: []
default of an integer loses its quotes and changes: {request: "type: integer, default: «'5'¦6»", rules: [default-changed]}
default of a string or integer loses its quotes: {request: "type: [string, integer], default: «'5'¦5»", rules: [default-changed]}

# XML
XML name changed in JSON: {response: "xml: {name: «pet¦animal»}", rules: []}
XML root renamed: {content: "application/xml: {schema: {xml: {name: «pet¦animal»}}}", rules: [encoding-changed]}
XML root renamed under a range: {content: "'*/*': {schema: {xml: {name: «pet¦animal»}}}", rules: [encoding-changed]}
component of the XML root renamed:
  content: "text/xml: {schema: «@Pet¦@Animal»}"
  components: "schemas: {«Pet¦Animal»: {type: object}}"
  rules: [schema-renamed, encoding-changed]
renamed component keeps the XML root:
  content: "text/xml: {schema: «@Pet¦@Animal»}"
  components: "schemas: {«Pet: {}¦Animal: {xml: {name: Pet}}»}"
  rules: [schema-removed, schema-added]
XML element becomes an attribute in a schema that JSON uses first:
  content: "application/json: {schema: @Pet}, application/atom+xml: {schema: @Pet}"
  components: "schemas: {Pet: {properties: {id: {xml: {attribute: «false¦true»}}}}}"
  rules: [encoding-changed]
XML defaults written out: {content: "application/xml: {schema: {properties: {id: {«¦xml: {name: id, attribute: false}»}}}}", rules: []}

# Keywords of older drafts, and dynamic references
additional items without a tuple: {request: "items: {type: string}«¦, additionalItems: false»", rules: []}
additional items of a tuple forbidden: {request: "items: [{type: string}]«¦, additionalItems: false»", rules: [request-limit-tightened]}
unchanged dynamic target in another document: {response: "items: {$dynamicRef: 'other.json#T'}, maxItems: «9¦5»", rules: [response-limit-tightened]}
one of two dynamic targets changes:
  response: "items: {$dynamicRef: '#T'}"
  components: "schemas: {A: {$dynamicAnchor: T}, B: {$dynamicAnchor: T, type: «string¦integer»}}"
  rules: [response-type-changed]
dynamic target becomes ambiguous:
  response: "items: {$dynamicRef: '#T'}"
  components: "schemas: {A: {$dynamicAnchor: T}«¦, B: {$dynamicAnchor: T}»}"
  rules: [not-compared, schema-added]

# Changes that only the generated client notices
response enum loses a constant:
  response: "allOf: [@State]"
  components: "schemas: {State: {type: string, enum: [a, b«, c¦»]}}"
  rules: [response-enum-value-removed, generated-member-removed]
parameter gets a wider format:
  parameters: "{in: query, name: n, schema: {type: integer, format: «int32¦int64»}}"
  rules: [request-format-widened, generated-signature-changed]

# Removed request limits, which matter to old servers
removed request limit is still implied: {request: "type: string, format: uuid«, maxLength: 36¦»", rules: [keyword-without-effect]}
removed request limit is not implied: {request: "type: string«, maxLength: 36¦»", rules: [request-limit-loosened]}
