# Copy to .github/workflows/contract.yaml. OWNER/REPO is the AGWP repository on GitHub, and REF is a tag or commit of it.
# What breaks stands beside its line; all else is in the summary of the run.
name: contract
on: pull_request
permissions:
  contents: read
jobs:
  contract-diff:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17}
      - uses: OWNER/REPO/spec/contract-diff@REF
        with:
          document: api/openapi.yaml
