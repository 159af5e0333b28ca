tests:
  - attestation.*
  - cli.KeyCommandTest
  - retention.CompressionTest
  - audit.AuditEventsTest

survivors:
  attestation.RegisteredKeys:
    - line: return stored;
      change: return value with 0
      why: The key is then looked up, and found to be this principal's, as when it is added again.
    - line: return changed;
      change: return value with 0
      why: The key is then looked up and found, as when it is revoked again.
  attestation.SigningKeys:
    - line: keys.readNanos() > FRESH_NANOS
      change: boundary
      why: It differs in one nanosecond.
    - line: keys.readNanos() > FRESH_NANOS
      change: subtraction with addition
      why: The keys are read for each completion, which costs a read and changes no answer.
