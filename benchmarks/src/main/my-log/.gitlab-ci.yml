# Needs a Linux runner with the shell executor that runs nothing else meanwhile, and on it Ackmark's archive.
# Run ackmark-init once. See benchmarks/docs/ci.md.
# A merge request runs its code on that runner, as root if sudo allows it.
.ackmark:
  resource_group: ackmark # one disk, one measurement
  tags: [ackmark]
  timeout: 45m
  variables:
    ACKMARK_HOME: /opt/ackmark-1.4.0
  artifacts:
    when: always
    paths: [ackmark-out]
    exclude: ["ackmark-out/crash/failed/**/*"] # saved crash states hold the log's files
    reports:
      junit: ackmark-out/junit.xml

ackmark-merge-request:
  extends: .ackmark
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - $ACKMARK_HOME/ackmark-ci pull-request "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"

ackmark-nightly:
  extends: .ackmark
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - $ACKMARK_HOME/ackmark-ci nightly
  allow_failure:
    exit_codes: 3 # inconclusive, as in the first runs, or if the margin is below the noise

ackmark-accept:
  extends: .ackmark
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: manual
      allow_failure: true
  script:
    - $ACKMARK_HOME/ackmark-ci accept "$CI_COMMIT_SHA"

ackmark-init:
  extends: .ackmark
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: manual
      allow_failure: true
  script:
    - $ACKMARK_HOME/ackmark-ci init
