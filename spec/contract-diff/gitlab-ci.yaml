# For .gitlab-ci.yml, with contract-diff.jar in tools/. The merge request shows each change as a test.
# Your other jobs must run in pipelines of merge requests too (workflow:rules), or "Pipelines must succeed" may look at this job alone.
contract-diff:
  image: eclipse-temurin:17
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    JDK_JAVA_OPTIONS: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
  before_script:
    - apt-get update && apt-get install -y git
  script:
    # With merged results, and in a merge train, the checkout holds the target branch as it is now; else as it was where the branches parted.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:?is not set, as in a merge request without changes}}
    - git fetch --depth 1 origin "$base"
    # Remove --breaks if you publish generated SDKs, so that breaks of their source also fail.
    - compare() { java -jar tools/contract-diff.jar --base "$base" --documents api/openapi.yaml --breaks old-clients,wire-only "$@"; }
    # The second run decides the result.
    - compare --format junit --output contract.xml || true
    - compare
  artifacts:
    when: always
    reports:
      junit: contract.xml
