# Tries a new seed each week.
name: search
on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - run: |
          sudo mount -o remount,barrier /
          sudo git config --system --add safe.directory "$PWD"
          sudo env "PATH=$PATH" "ACKMARK_JAVA_HOME=$JAVA_HOME" .ci/search
