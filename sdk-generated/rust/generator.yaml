# templates/ beside this file is the template directory; what each template makes stands at its top. Nothing of the generator's own code for Rust
# is taken: its enums refuse a value of a later release, and its functions gain an argument with each parameter.
generatorName: rust
additionalProperties:
  # Requests refuse fields they do not know; answers say additionalProperties: true in the contract and keep them.
  disallowAdditionalPropertiesIfNotPresent: true
# Written by hand: what refuses a call is the same within an answer for many.
schemaMappings:
  Error: Refusal
  # Only a webhook receiver reads this schema, so the SDK has no type for it.
  WebhookDelivery: Object
typeMappings:
  Error: Refusal
files:
  models.mustache:
    folder: src
    destinationFilename: models.rs
  words.mustache:
    folder: src
    destinationFilename: words.rs
  calls.mustache:
    folder: src
    destinationFilename: calls.rs
  by_name.mustache:
    folder: conformance
    destinationFilename: by_name.rs
globalProperties:
  apis: ""
  models: ""
  apiDocs: "false"
  modelDocs: "false"
  apiTests: "false"
  modelTests: "false"
  supportingFiles: models.rs,words.rs,calls.rs,by_name.rs
openapiGeneratorIgnoreList:
  - src/apis/**
  - src/models/**
