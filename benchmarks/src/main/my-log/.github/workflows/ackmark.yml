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
      - uses: OWNER/REPOSITORY/.github/actions/track@COMMIT
        with:
          name: my-log
          build: '"$JAVAC" --release 25 -cp "$ACKMARK_LIB/*" -d build *.java && cp -R META-INF build'
          log-path: build
          init: ${{ inputs.init }}
