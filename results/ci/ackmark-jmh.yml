# Put in where you get Ackmark from, and start this once by hand with "init". See benchmarks/docs/ci.md.
name: ackmark
on:
  pull_request:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      init: {type: boolean, description: Start the baseline}
permissions:
  contents: write
jobs:
  benchmarks:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: OWNER/REPOSITORY/.github/actions/track@COMMIT
        with:
          build: mvn -B -q package -DskipTests
          jmh: java -jar target/benchmarks.jar -f 1 -foe true -rf json -rff "$JMH_JSON" "$JMH_PATTERN"
          init: ${{ inputs.init }}
