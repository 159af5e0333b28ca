# Pushing the tag vX.Y.Z builds the archives and the packages and attaches them, with SHA256SUMS, to a draft release.
# It runs no tests and uploads to no package registry. CONTRIBUTING.md describes the steps before and after it.
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      RUSTUP_TOOLCHAIN: 1.95.0
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - name: Check the tag
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but pom.xml has version $version. Tag the commit of the release."
            exit 1
          fi
      # The runtime of the Linux archive. The JDK that is set up last runs the build.
      - uses: actions/setup-java@v5
        id: runtime
        with: {distribution: temurin, java-version: 25.0.3}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17.0.15}
      - uses: actions/setup-python@v6
        with: {python-version: '3.11'}
      - uses: actions/setup-node@v5
        with: {node-version: 20.20.2}
      - uses: actions/setup-go@v6
        with: {go-version: 1.26.8, cache: false}
      - name: Install npm and Rust
        run: |
          npm install --global npm@11.19.1
          rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      - name: Build
        run: mvn --batch-mode --no-transfer-progress -DskipTests -Pdist -pl server/dist,sdk-generated -am verify
      - name: Collect the assets
        env:
          AGWP_RUNTIME_JDK: ${{ steps.runtime.outputs.path }}
        run: .github/release-assets "$RUNNER_TEMP/assets"
      - name: Attach the assets to the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          # The release exists already if the job is rerun, or if the tag was created on GitHub's release page.
          if ! gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "AGWP ${GITHUB_REF_NAME#v}" \
              --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/spec/CHANGELOG.md)."
          fi
          gh release upload "$GITHUB_REF_NAME" --clobber "$RUNNER_TEMP"/assets/*
