generatorName: kotlin
additionalProperties:
  packageName: dev.agwp.kotlin
  # The library's client is not generated. The templates depend on its spelling of paths and types.
  library: jvm-retrofit2
  # Keeps the integers of a payload exact, and unknown fields beside the known ones.
  serializationLibrary: jackson
  failOnUnknownProperties: false
  enumPropertyNaming: UPPERCASE
# The class answers extend, since they say additionalProperties: true in the contract. It would be HashMap, which Jackson fills instead of the fields.
instantiationTypes:
  map: dev.agwp.kotlin.Message
# Only a webhook receiver reads this schema, so the SDK has no type for it.
schemaMappings:
  WebhookDelivery: Object
files:
  operations.mustache:
    folder: src/main/kotlin/dev/agwp/kotlin
    destinationFilename: Operations.kt
  made_by_client.mustache:
    folder: src/main/kotlin/dev/agwp/kotlin
    destinationFilename: MadeByClient.kt
globalProperties:
  apis: ""
  models: ""
  apiDocs: "false"
  modelDocs: "false"
  apiTests: "false"
  modelTests: "false"
  supportingFiles: Serializer.kt,Operations.kt,MadeByClient.kt
# Without "apis" above, operations.mustache would see no operations.
openapiGeneratorIgnoreList:
  - src/main/kotlin/dev/agwp/kotlin/apis/**
