# templates/ beside this file is the template directory. It replaces what the generator has for Go by plain structs and a method per
# operation, because generated and hand-written files are one Go package (the generator has no source folder): what it makes must be
# what users are to see. Why each template is as it is stands at its top.
generatorName: go
additionalProperties:
  packageName: agwp
  disallowAdditionalPropertiesIfNotPresent: false
  # Off, since a value this release does not know would become another one; the template keeps it as it is.
  enumUnknownDefaultCase: false
  enumClassPrefix: true
  isGoSubmodule: true
  generateMarshalJSON: false
  generateUnmarshalJSON: false
  hideGenerationTimestamp: true
typeMappings:
  # Every int64 of the contract is unsigned (x-protobuf-data-type uint32 or uint64): counters, ages and fencing tokens.
  long: uint64
  # Encoded as base64 by encoding/json.
  ByteArray: "[]byte"
# The methods with the plain names accept and return slices: see package/batch.go.
operationIdNameMappings:
  enqueueJobs: EnqueueJobsWith
  heartbeatJobs: HeartbeatJobsWith
  completeJobs: CompleteJobsWith
  failJobs: FailJobsWith
# Only a webhook receiver reads this schema, so the SDK has no type for it.
schemaMappings:
  WebhookDelivery: Object
files:
  operations.mustache:
    destinationFilename: operations.go
globalProperties:
  supportingFiles: operations.go
  apis: ""
  models: ""
  apiDocs: "false"
  modelDocs: "false"
  apiTests: "false"
  modelTests: "false"
# The transport, go.mod and the README are written by hand in package/. Error is the Protobuf form of Problem, which this SDK does not speak,
# and Error is the name of its own error.
openapiGeneratorIgnoreList:
  - model_error.go
  - api_*.go
