# Copy to .github/workflows/gate.yaml. OWNER/REPO is the AGWP repository on GitHub, and REF is a tag or commit of it.
name: gate
on:
  # Only protected branches. A pull request would keep a status that it got from the checks of another base.
  pull_request:
    branches: [main]
  merge_group:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17}
      - uses: OWNER/REPO/server/gate@REF
        with:
          server: ${{ vars.AGWP_SERVER }}
          token: ${{ secrets.AGWP_TOKEN }}
          supersede: true
          attestations: attestations
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v5
        with: {name: attestations, path: attestations, overwrite: true}
