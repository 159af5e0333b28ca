# The default library would send requests in the last format the contract offers, Protobuf, and cannot write it; with
# Retrofit they are JSON.
generatorName: kotlin
additionalProperties:
  packageName: dev.agwp.kotlin
  library: jvm-retrofit2
  # Keeps the integers of a payload exact, and unknown fields beside the known ones.
  serializationLibrary: jackson
  failOnUnknownProperties: false
  enumPropertyNaming: UPPERCASE
# The class answers extend, since they say additionalProperties: true in the contract. It would be HashMap, which Jackson fills instead of the fields.
instantiationTypes:
  map: dev.agwp.kotlin.Message
files:
  tags.mustache:
    folder: src/main/kotlin/dev/agwp/kotlin
    destinationFilename: Tags.kt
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
  supportingFiles: ApiClient.kt,CollectionFormats.kt,HttpBearerAuth.kt,Serializer.kt,Tags.kt,Operations.kt,MadeByClient.kt
