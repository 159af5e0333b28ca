# templates/ beside this file is the template directory; what each template makes stands at its top.
generatorName: java
library: native
apiPackage: dev.agwp.sdk.internal.stock
invokerPackage: dev.agwp.sdk.internal
modelPackage: dev.agwp.sdk.model
additionalProperties:
  hideGenerationTimestamp: true
  useJakartaEe: true
  useJspecify: true
  openApiNullable: false
  enumUnknownDefaultCase: true
  containerDefaultToNull: true
  generateConstructorWithAllArgs: false
  dateLibrary: java8
  sourceFolder: java
# Kotlin would enforce JSpecify's annotation. The README promises Kotlin callers platform types.
importMappings:
  Nullable: dev.agwp.sdk.nullness.Nullable
# AgwpClient.claimJob returns only the jobs, and Java cannot overload by return type.
operationIdNameMappings:
  claimJob: claimJobWith
# Only a webhook receiver reads this schema, so the SDK has no type for it.
schemaMappings:
  WebhookDelivery: Object
files:
  operations.mustache:
    folder: java/dev/agwp/sdk
    destinationFilename: Operations.java
  async_operations.mustache:
    folder: java/dev/agwp/sdk
    destinationFilename: AsyncOperations.java
  queries.mustache:
    folder: java/dev/agwp/sdk
    destinationFilename: Queries.java
  made_by_client.mustache:
    folder: java/dev/agwp/sdk
    destinationFilename: MadeByClient.java
