# templates/ beside this file is the template directory; what each override is for stands at its top.
generatorName: typescript-fetch
additionalProperties:
  npmName: "@agwp/sdk"
  hideGenerationTimestamp: true
  importFileExtension: .js
  useSingleRequestParameter: true
  stringEnums: false
  enumUnknownDefaultCase: false
# Only a webhook receiver reads this schema, so the SDK has no type for it.
schemaMappings:
  WebhookDelivery: Object
files:
  operations.mustache:
    folder: src
    destinationFilename: operations.ts
  shapes.mustache:
    folder: src
    destinationFilename: shapes.ts
  types.mustache:
    folder: src
    destinationFilename: types.ts
# Package metadata and documentation are written by hand in package/.
globalProperties:
  apis: ""
  models: ""
  apiDocs: "false"
  modelDocs: "false"
  apiTests: "false"
  modelTests: "false"
  supportingFiles: runtime.ts,operations.ts,shapes.ts,types.ts,index.ts
