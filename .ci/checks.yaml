# yaml-language-server: $schema=../server/gate/checks.schema.json
# The quick checks of this repository, for `agwp gate`. They need git, and contract-diff on the PATH.
defaults: {timeout_seconds: 300}
checks:
  scripts:
    run: git grep -l '^#!/bin/sh' -- .ci | xargs -n 1 sh -n
  api-style:
    run: cd spec && contract-diff lint
  api-compat:
    after: [api-style]
    # Changes in behaviour need spec/intended-breaks.yaml, so `mvn verify` judges them.
    run: contract-diff spec/released/1.10.0/openapi.yaml spec/openapi.yaml --breaks wire-only,generated-source --accepted .ci/accepted-breaks.yaml
