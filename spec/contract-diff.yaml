# What contract-diff lint, run in this folder, lets pass in our contract, and why.
lint:
  document: openapi.yaml
  # Fixing a released finding would itself be a break. Counters, ages and offsets in int64 stay far below 2^53. Attestations, log data and artifact
  # data have a documented limit in decoded bytes, which maxLength cannot express.
  baseline: released/1.10.0/openapi.yaml
  ignore:
    # The server reads a receiver's Retry-After of any length, and ignores a value that it cannot parse.
    - 'missing-limit:updateWebhook callback delivery * header Retry-After'
    # A count of jobs, like those of QueueDepth. Responses state no limits.
    - 'int64-in-json:Queue.halted_sequences'
