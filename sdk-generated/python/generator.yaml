# templates/ beside this file is the template directory; what each template makes stands at its top.
generatorName: python
additionalProperties:
  # The generated code is no surface: users import agwp, which stands in package/ and says what is public.
  packageName: agwp._generated
  library: urllib3
  generateSourceCodeOnly: true
  hideGenerationTimestamp: true
  # Requests refuse fields they do not know; answers say additionalProperties: true in the contract and keep them.
  disallowAdditionalPropertiesIfNotPresent: true
# Written by hand: what refuses a call is an exception, also within an answer for many.
schemaMappings:
  Error: AgwpError
  Problem: AgwpError
  FieldError: FieldError
  JobResult: JobResult
  JobResults: JobResults
  # Only a webhook receiver reads this schema, so the SDK has no type for it.
  WebhookDelivery: Object
files:
  messages.mustache:
    folder: agwp/_generated
    destinationFilename: messages.py
  parameters.mustache:
    folder: agwp/_generated
    destinationFilename: parameters.py
  operations.mustache:
    folder: agwp/_generated
    destinationFilename: operations.py
  async_operations.mustache:
    folder: agwp/_generated
    destinationFilename: async_operations.py
globalProperties:
  apis: ""
  models: ""
  apiTests: "false"
  modelTests: "false"
  apiDocs: "false"
  modelDocs: "false"
  # None of the stock code.
  supportingFiles: __init__.py,messages.py,parameters.py,operations.py,async_operations.py
openapiGeneratorIgnoreList:
  - agwp/_generated/api/**
