# Checks every change, and attaches the archives to a tag such as v1.4.0.
name: check and release
on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
permissions:
  contents: read
jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        stage: [scripts, quick, deep, parent, first-commands]
    runs-on: ubuntu-24.04
    timeout-minutes: 70
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # the parent commit is built too
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - name: Provide a disk with write barriers # the image mounts its root with nobarrier
        run: sudo mount -o remount,barrier /
      - name: Run the checks # as root, which installs tools and cuts the power of loop devices
        run: |
          sudo git config --system --add safe.directory "$PWD"
          sudo env "PATH=$PATH" "ACKMARK_JAVA_HOME=$JAVA_HOME" .ci/run ${{ matrix.stage }}

  release:
    if: github.ref_type == 'tag'
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - run: .ci/release "$RUNNER_TEMP/release"
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if [ ! -f "$RUNNER_TEMP/release/ackmark-${GITHUB_REF_NAME#v}-libraries.tar.gz" ]; then
            echo "::error::The tag $GITHUB_REF_NAME does not name the version in pom.xml."
            exit 1
          fi
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes "$RUNNER_TEMP"/release/*
