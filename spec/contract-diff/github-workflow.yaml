# Copy to .github/workflows/contract.yaml. OWNER/REPO is the AGWP repository on GitHub, and REF is a tag or commit of it.
# What breaks stands beside its line; all else is in the summary of the run.
name: contract
on:
  pull_request:
    types: [opened, synchronize, reopened, labeled, unlabeled] # the last two only for approval-label
permissions:
  contents: read
  pull-requests: write # only for the comment
# An earlier run must not overwrite the comment of a later one.
concurrency:
  group: contract-${{ github.ref }}
  cancel-in-progress: true
jobs:
  contract-diff:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17}
      - uses: OWNER/REPO/spec/contract-diff@REF
        with:
          # One path or glob per line.
          documents: |
            api/openapi.yaml
          # Remove this line if you publish generated SDKs, so that breaks of their source also fail.
          breaks: old-clients,wire-only
          comment: true
          # Lets anyone who can set labels accept the breaks of a pull request.
          # approval-label: breaking-change-approved
