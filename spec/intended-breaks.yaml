# The only differences from a release that the compatibility gate accepts; compat-tests/README.md describes the gate. Each break is one entry:
#
#   reason      what users gain
#   changelog   the break's line in CHANGELOG.md, with its upgrade step
#   findings    for each check that notices the break, the lines that it reports; * matches any text
#
# The checks are contract, proto, matrix, replay, java, kotlin, python, typescript, go and rust. A line that matches no finding fails the gate.

- reason: Each operation has one signature, which new parameters do not change.
  changelog: >-
    Java: removed the positional `list…` overloads and `dev.agwp.sdk.internal.*Api`. Call `AgwpClient`, with a builder from `Queries` for a list.
  findings:
    java:
      - 'dev.agwp.sdk.AgwpClient.listAuditEvents(Long, Integer) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listIntegrations(String, Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listJobs(String, String, Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listLeases(String, Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listQueues(Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.internal.*Api CLASS_REMOVED'

- reason: Programs depend on two libraries fewer, and the one remaining client retries and checks its requests.
  changelog: >-
    Kotlin: removed the blocking client `Agwp`, and with it Retrofit and OkHttp. Call `AgwpClient`, inside `runBlocking` if you use no coroutines.
  findings:
    kotlin:
      - 'dev.agwp.kotlin.Agwp CLASS_REMOVED'
      - 'dev.agwp.kotlin.Agwp$Companion CLASS_REMOVED'
      - 'dev.agwp.kotlin.AgwpKt CLASS_REMOVED'
      - 'dev.agwp.kotlin.Tags CLASS_REMOVED'
      - 'dev.agwp.kotlin.apis.* CLASS_REMOVED'
      - 'dev.agwp.kotlin.auth.* CLASS_REMOVED'
      - 'dev.agwp.kotlin.infrastructure.ApiClient* CLASS_REMOVED'
      - 'dev.agwp.kotlin.infrastructure.CollectionFormats* CLASS_REMOVED'

- reason: No page showed these leftovers of the stock generator.
  changelog: >-
    Python: removed `to_str` of messages and `from_json` of enums. Use `pprint.pformat(message.model_dump())` and `JobOutcome(json.loads(text))`.
  findings:
    python:
      - '*.to_str OBJECT_REMOVED'
      - '*.from_json OBJECT_REMOVED'

- reason: No page showed this alias.
  changelog: >-
    TypeScript: removed the type `RepoQuery`. Use `ListLeasesQuery`.
  findings:
    typescript:
      - '@agwp/sdk*: export RepoQuery'
