# For .gitlab-ci.yml, with agwp.jar in tools/ and the CI/CD variables AGWP_SERVER and AGWP_TOKEN. The merge request shows each check as a test.
# Your other jobs must run in merge request pipelines too (workflow:rules), or "Pipelines must succeed" may consider only this job.
gate:
  image: eclipse-temurin:17
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_TARGET_BRANCH_PROTECTED == "true"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  before_script:
    - apt-get update && apt-get install -y git
  script:
    # A merge request must pass the target branch's checks, and its own new or changed ones. A commit of the default branch has landed, and uses
    # its own.
    - |
      branch=${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-$CI_DEFAULT_BRANCH}
      base=$CI_COMMIT_SHA
      if [ "${CI_COMMIT_BRANCH:-}" != "$branch" ]; then
        base=refs/remotes/origin/$branch
        git fetch --quiet --no-tags --no-recurse-submodules --depth=1 origin "+refs/heads/$branch:$base"
      fi
    # With exec, agwp receives the signal when the job is cancelled, and cancels the unfinished checks.
    # With the last line, a merge request's newer pipeline cancels the checks of its older ones.
    - >-
      exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar tools/agwp.jar gate --base "$base" --commit "$CI_COMMIT_SHA" --timeout 30m
      --rerun-failed --junit gate.xml --attestations attestations
      ${CI_MERGE_REQUEST_ID:+--supersede "gitlab/merge-request/$CI_MERGE_REQUEST_ID" --supersede-version "$CI_PIPELINE_IID"}
  artifacts:
    when: always
    paths: [attestations]
    reports:
      junit: gate.xml
