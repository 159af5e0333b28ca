# The contract's own conventions, beside those of every OpenAPI document. Each message says what to do.
# How each is broken, LintFaults.java shows.
extends: ["spectral:oas"]
functions:
  - both-formats
  - described
  - enum-numbers
  - error-responses
  - field-numbers
  - known-error-codes
  - limits-described
  - schema-one-way
  - server-default
  - tag-used
aliases:
  Schemas: ["$.components.schemas[*]"]
  Properties: ["$.components.schemas[*].properties[*]"]
  Messages: ["$.components.schemas[?(@.properties && !@['x-json-only'])]"]
  Parameters: ["$.components.parameters[*]", "$.paths[*][*].parameters[?(@.schema)]"]
  Headers: ["$.components.headers[*]"]
  Responses: ["$.components.responses[*]", "$.paths[*][*].responses[?(@.description)]"]
  Operations: ["$.paths[*][?(@.operationId)]"]
  # Whatever says a type: schemas, properties, items of lists, parameters, headers.
  Types: ["$.components.schemas..[?(@ && @.type)]", "$..schema"]

rules:
  # Of every OpenAPI document; ours says more, or the contract holds more than its default.
  operation-description: "off"
  tag-description: "off"
  oas3-valid-schema-example: error
  oas3-valid-media-example: error
  oas3-unused-component: error
  operation-operationId-unique: error

  openapi-is-3-0-3:
    description: The generators and the tools that compare contracts are sound on 3.0.3.
    message: "Say openapi: 3.0.3."
    severity: error
    given: "$.openapi"
    then:
      function: pattern
      functionOptions: {match: '^3\.0\.3$'}

  # What a reader is told.
  everything-is-described:
    description: A field, a parameter, an answer or an error code without words is guessed at, by each reader otherwise.
    message: "Write a sentence of three words or more that ends with a full stop, instead of {{error}}."
    severity: error
    resolved: false
    given:
      - "$.info"
      - "$.servers[*]"
      - "$.tags[*]"
      - "#Operations"
      - "#Operations.x-error-codes[*]"
      - "#Parameters"
      - "#Headers"
      - "#Responses"
      - "#Schemas"
      - "$.components.schemas[*].properties[?(!@.$ref)]"
    then:
      function: described
  operations-have-a-summary:
    description: The reference and the generated documentation list operations by it.
    message: "Write a summary of this operation in a few words."
    severity: error
    given: "#Operations"
    then:
      field: summary
      function: truthy
  everything-has-an-example:
    description: A reader copies an example before reading a description.
    message: "Give an example."
    severity: error
    resolved: false
    given: ["#Schemas", "#Parameters", "#Headers"]
    then:
      field: example
      function: truthy
  integers-say-what-they-count:
    description: A number means nothing without its unit or its range.
    message: 'Say "How many ...", "Seconds ...", "Percent ..." or a range, "1 to 100", in the description.'
    severity: error
    resolved: false
    given:
      - "$.components.schemas[*].properties[?(@.type === 'integer')]"
      - "$.paths[*][*].parameters[?(@.schema && @.schema.type === 'integer')]"
      - "$.components.parameters[?(@.schema.type === 'integer')]"
      - "$.components.headers[?(@.schema.type === 'integer')]"
    then:
      field: description
      function: pattern
      functionOptions: {match: '/how many|seconds|percent|-?\d+ to \d+/i'}
  durations-are-in-seconds:
    description: Durations are whole seconds, and the name says so. A measured time that needs more precision is named *_milliseconds.
    message: "Make it a field of whole seconds, named *_seconds."
    severity: error
    given: "#Schemas.properties"
    then:
      field: "@key"
      function: pattern
      functionOptions: {notMatch: '_(age|delay|duration|timeout|millis|ms|secs?|mins?|minutes|hours|days)$'}
  seconds-say-seconds:
    description: A reader of the description alone must see the unit.
    message: 'Say "seconds" in the description.'
    severity: error
    given: "$.components.schemas[*].properties[?(@property.match(/_seconds$/))]"
    then:
      field: description
      function: pattern
      functionOptions: {match: '/seconds/i'}
  sizes-say-their-unit:
    description: The limit of bytes and of free JSON cannot be said by a keyword.
    message: "Say the largest size in KiB or MiB in the description."
    severity: error
    resolved: false
    given: "#Schemas"
    then:
      function: schema-one-way
      functionOptions:
        sent:
          properties:
            properties:
              additionalProperties:
                if:
                  anyOf:
                    - {properties: {format: {const: byte}}, required: [format]}
                    - {properties: {x-protobuf-data-type: {const: bytes}}, required: [x-protobuf-data-type]}
                then: {properties: {description: {pattern: '\d [KM]iB'}}}
  limits-are-described:
    description: Many readers see only the description, and generated documentation often leaves the limits out.
    message: "Let the description {{error}}."
    severity: error
    resolved: false
    given: ["#Properties", "#Parameters"]
    then:
      function: limits-described
  server-defaults-fit:
    description: x-server-default is read by people and by contract-diff.
    message: "Mend the x-server-default: {{error}}."
    severity: error
    given:
      - "$.components.schemas[*].properties[?(@ && @['x-server-default'] !== undefined)]"
      - "$.paths[*][*].parameters[?(@ && @['x-server-default'] !== undefined)]"
    then:
      function: server-default
  since-is-a-version:
    description: x-since names the release that brought it.
    message: "Write the release as three numbers, 1.2.0."
    severity: error
    resolved: false
    given: "$..x-since"
    then:
      function: pattern
      functionOptions: {match: '^\d+\.\d+\.\d+$'}

  # Deprecation and removal (compatibility.md).
  deprecations-are-dated:
    description: The server sends the date with each answer, and the least time to the sunset is counted from it.
    message: "Say x-deprecated-since, a date such as '2027-12-31', beside deprecated: true and nowhere else: {{error}}."
    severity: error
    resolved: false
    given: &whatever-can-be-deprecated ["#Operations", "#Parameters", "#Schemas", "#Properties"]
    then:
      function: schema
      functionOptions:
        schema:
          if: {properties: {deprecated: {const: true}}, required: [deprecated]}
          then: {required: [x-deprecated-since]}
          else: {not: {required: [x-deprecated-since]}}
          properties: {x-deprecated-since: {type: string, format: date}}
  deprecations-say-what-to-do:
    description: A field has no header that tells of it, and a reader of generated code sees the description alone.
    message: 'Begin a paragraph of the description with "Deprecated: ", and say what to use instead.'
    severity: error
    resolved: false
    given:
      - "$.paths[*][?(@ && @.operationId && @.deprecated)]"
      - "$.components.parameters[?(@ && @.deprecated)]"
      - "$.paths[*][*].parameters[?(@ && @.deprecated)]"
      - "$.components.schemas[?(@ && @.deprecated)]"
      - "$.components.schemas[*].properties[?(@ && @.deprecated)]"
    then:
      field: description
      function: pattern
      functionOptions: {match: '/^Deprecated: \S/m'}
  sunsets-end-what-is-deprecated:
    description: Nothing ends that callers were not warned of, and the server sends the date with each answer.
    message: "Write x-sunset as a date such as '2028-12-31', beside deprecated: true and nowhere else: {{error}}."
    severity: error
    resolved: false
    given: *whatever-can-be-deprecated
    then:
      function: schema
      functionOptions:
        schema:
          if: {required: [x-sunset]}
          then: {required: [deprecated], properties: {deprecated: {const: true}, x-sunset: {type: string, format: date}}}
  deprecation-pages-can-be-opened:
    description: The server sends the address in a header, between angle brackets.
    message: "Write x-deprecation-page as an https address, on an operation that is deprecated: {{error}}."
    severity: error
    resolved: false
    given: *whatever-can-be-deprecated
    then:
      function: schema
      functionOptions:
        schema:
          if: {required: [x-deprecation-page]}
          then:
            required: [deprecated, operationId]
            properties: {deprecated: {const: true}, x-deprecation-page: {type: string, pattern: '^https://[!#-;=?-Z_a-z~]+$'}}

  # Names.
  names-are-snake-case:
    description: One way to write names in both formats and all languages.
    message: "Write the name in snake_case."
    severity: error
    given: "#Schemas.properties"
    then:
      field: "@key"
      function: casing
      functionOptions: {type: snake}
  parameter-names-are-snake-case:
    description: Parameters are named as the fields are.
    message: "Write the name in snake_case."
    severity: error
    given: ["$.components.parameters[?(@.in !== 'header')]", "$.paths[*][*].parameters[?(@.in !== 'header')]"]
    then:
      field: name
      function: casing
      functionOptions: {type: snake}
  operation-ids-are-camel-case:
    description: Generators name methods by it.
    message: "Write the operationId in camelCase."
    severity: error
    given: "#Operations.operationId"
    then:
      function: casing
      functionOptions: {type: camel}
  tags-are-used:
    description: A tag without operations is an empty chapter and an empty generated class.
    message: "Remove the tag or put it on an operation: {{error}}."
    severity: error
    given: "$.tags[*]"
    then:
      function: tag-used

  # Formats and answers.
  bodies-are-in-both-formats-json-first:
    description: A generated server answers with the first format to a client that accepts all of them.
    message: "Offer application/json, then application/x-protobuf: {{error}}."
    severity: error
    given:
      - "$.paths[*][*].requestBody.content"
      - "$.paths[*][*].responses[?(@property.match(/^2/))].content"
    then:
      function: both-formats
      functionOptions: {json: application/json}
  every-operation-answers-problems:
    description: A client must have a type for an error of any status, in both formats.
    message: "Answer the Problem by default: {{error}}."
    severity: error
    given: "#Operations.responses"
    then:
      - field: default
        function: truthy
      - field: default.content
        function: both-formats
        functionOptions: {json: application/problem+json}
  answers-name-the-request:
    description: Every answer carries X-Request-Id; it finds the request in the server's log.
    message: "Add the header X-Request-Id."
    severity: error
    given: "#Operations.responses[*]"
    then:
      field: headers.X-Request-Id
      function: truthy
  error-codes-are-known:
    description: Callers decide by the code, so each operation lists those to expect, by names that Problem.code has.
    message: "List codes of Problem.code in x-error-codes: {{error}}."
    severity: error
    resolved: false
    given: "#Operations"
    then:
      function: known-error-codes
  error-responses-match-codes:
    description: Stock tools read the statuses in responses, not x-error-codes, so the two must agree.
    message: "List exactly the shared responses of the operation's x-error-codes: {{error}}."
    severity: error
    resolved: false
    given: "#Operations"
    then:
      function: error-responses
      functionOptions:
        invalid_argument: [400, BadRequest]
        unauthenticated: [401, Unauthorized]
        permission_denied: [403, Forbidden]
        not_found: [404, NotFound]
        already_exists: [409, Conflict]
        failed_precondition: [409, Conflict]
        payload_too_large: [413, PayloadTooLarge]
        resource_exhausted: [429, TooManyRequests]
        unavailable: [503, ServiceUnavailable]
  error-responses-are-problems:
    description: A client reads every error with the same type, in both formats.
    message: "Offer application/problem+json, then application/x-protobuf: {{error}}."
    severity: error
    given: "$.paths[*][*].responses[?(@property.match(/^[45]/))]"
    then:
      field: content
      function: both-formats
      functionOptions: {json: application/problem+json}
  operations-name-their-scope:
    description: The server lets nobody do what names no scope (adr/0017), and a caller must know what credential to ask for.
    message: "Set x-scopes to [enqueue], [work], [read], [operate], or [] for any of them: {{error}}."
    severity: error
    given: "#Operations"
    then:
      function: schema
      functionOptions:
        schema:
          required: [x-scopes]
          properties: {x-scopes: {type: array, maxItems: 1, items: {enum: [enqueue, work, read, operate]}}}

  # What the SDKs are made from (adr/0042).
  changes-say-when-they-are-repeated:
    description: An SDK repeats a change whose answer was lost only where the contract says that it does no harm.
    message: "Say x-repeat, {always: true}, {never: true} or {with: the field that must be given for it}: {{error}}."
    severity: error
    given: "$.paths[*][?(@ && @.operationId && @property !== 'get')]"
    then:
      function: schema
      functionOptions:
        schema:
          required: [x-repeat]
          properties:
            x-repeat:
              type: object
              oneOf: [{required: [always]}, {required: [never]}, {required: [with]}]
              dependencies: {or: [with]}
              additionalProperties: false
              properties: {always: {const: true}, never: {const: true}, with: {type: string}, or: {type: string}}
  lists-say-how-they-go-on:
    description: An SDK gives every item, page after page, where the contract says what asks for the next page.
    message: "Say x-page with the field of the items, their schema, the field that says what is next, and the parameter that takes it: {{error}}."
    severity: error
    resolved: false
    given: "$.components.schemas[?(@property.match(/^List.*Response$/))]"
    then:
      function: schema
      functionOptions:
        schema:
          required: [x-page]
          properties:
            x-page:
              type: object
              required: [items, of, next, parameter]
              additionalProperties: false
              properties: {items: {type: string}, of: {type: string}, next: {type: string}, parameter: {type: string}}

  # What lets old clients outlive additive changes (adr/0006).
  answers-are-open:
    description: Clients generated with default options (Go, Java with Gson) fail on the first field a later release adds to a closed one.
    message: "Say additionalProperties: true."
    severity: error
    resolved: false
    given: "#Schemas"
    then:
      function: schema-one-way
      functionOptions:
        answered:
          if: {required: [properties]}
          then: {required: [additionalProperties], properties: {additionalProperties: {const: true}}}
  requests-are-closed-in-shape:
    description: In an open one, a TypeScript caller's typing mistake in a field's name compiles.
    message: "Remove additionalProperties: it is sent."
    severity: error
    resolved: false
    given: "#Schemas"
    then:
      function: schema-one-way
      functionOptions:
        sent: {not: {required: [additionalProperties]}}
  answers-bear-no-limits:
    description: Old Python clients enforce what an old contract said of answers, and lose the whole answer.
    message: "Say it in the description, not by a keyword: it is only answered."
    severity: error
    resolved: false
    given: "#Schemas"
    then:
      function: schema-one-way
      functionOptions:
        answered:
          properties:
            properties:
              additionalProperties:
                allOf:
                  - &unlimited {propertyNames: {not: {pattern: '^(min|max|pattern|uniqueItems|enum|exclusiveM)'}}}
                  - {properties: {items: *unlimited}}
  what-is-sent-has-limits:
    description: Everything has a limit, and a caller knows it before the server refuses.
    message: "Give an integer its minimum and maximum, a text its maxLength, format, pattern or x-extensible-enum, a list its maxItems."
    severity: error
    resolved: false
    given: "#Schemas"
    then:
      function: schema-one-way
      functionOptions:
        sent:
          properties:
            properties:
              additionalProperties:
                allOf:
                  - &limited
                    allOf:
                      - if: {properties: {type: {const: integer}}, required: [type]}
                        then: {required: [minimum, maximum]}
                      - if: {properties: {type: {const: string}}, required: [type]}
                        then:
                          anyOf:
                            - {required: [maxLength]}
                            - {required: [format]}
                            - {required: [pattern]}
                            - {required: [x-extensible-enum]}
                      - if: {properties: {type: {const: array}}, required: [type]}
                        then: {required: [maxItems]}
                  - {properties: {items: *limited}}
  parameters-have-limits:
    description: Everything has a limit, and a caller knows it before the server refuses.
    message: "Give an integer its minimum and maximum, a text its maxLength, format, pattern or x-extensible-enum."
    severity: error
    given: "#Parameters.schema"
    then:
      function: schema
      functionOptions:
        schema: *limited
  nothing-has-a-default-keyword:
    description: Half of the generators send the defaults they read, so changing one would reach half of the clients.
    message: "Say it as x-server-default and in the description."
    severity: error
    resolved: false
    given: "#Types"
    then:
      field: default
      function: undefined
  integers-are-int32-or-int64:
    description: uint32 and uint64 become 32 bits signed in most languages; numbers with a fraction are not needed.
    message: "Make it an integer of format int32 or int64; x-protobuf-data-type may say uint32 or uint64."
    severity: error
    resolved: false
    given: "#Types"
    then:
      function: schema
      functionOptions:
        schema:
          if: {properties: {type: {enum: [integer, number]}}, required: [type]}
          then: {required: [format], properties: {type: {const: integer}, format: {enum: [int32, int64]}}}
  enums-are-named:
    description: Generators name an inline enum by its place, so moving it would rename a type. A set that may grow is no enum at all.
    message: "Make it a schema of its own, or a string with x-extensible-enum."
    severity: error
    resolved: false
    given: ["#Properties", "#Properties.items", "#Parameters.schema"]
    then:
      field: enum
      function: undefined
  references-stand-in-all-of:
    description: A bare $ref drops every word beside it, description and field number too.
    message: "Write allOf: [{$ref: ...}], and the description beside it."
    severity: error
    resolved: false
    given: "#Properties"
    then:
      field: $ref
      function: undefined

  # Protobuf.
  field-numbers-are-complete:
    description: A field without a number, or with that of another, is lost or read as another field.
    message: "Give every property an x-protobuf-index, from 1 without a gap, none twice: {{error}}."
    severity: error
    resolved: false
    given: "#Messages"
    then:
      function: field-numbers
  enum-numbers-are-complete:
    description: A value without a number cannot be sent in Protobuf.
    message: "Give every value of the set a number of its own in x-protobuf-enum, in the order of the set: {{error}}."
    severity: error
    resolved: false
    given:
      - "$.components.schemas[?(@.enum)]"
      - "#Messages.properties[?(@ && @['x-extensible-enum'])]"
    then:
      function: enum-numbers
