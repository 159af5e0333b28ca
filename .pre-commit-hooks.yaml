- id: contract-diff
  name: contract-diff
  description: Rejects breaking changes to an OpenAPI document. Needs JDK 17 or later and Maven.
  entry: spec/contract-diff/pre-commit-entry.sh
  language: script
  args: [api/openapi.yaml]
  # A document can reference any file of the repository.
  always_run: true
  pass_filenames: false
  stages: [pre-commit, manual]
  minimum_pre_commit_version: 3.2.0
