# Runs .ci/nightly every night, and before a release.
name: nightly
on:
  schedule: [{cron: "17 2 * * *"}]
  workflow_dispatch:
    inputs:
      seed: {type: string, description: "The seed of a run to repeat; empty for today's"}
  workflow_call:
    inputs:
      seed: {type: string, required: true}
permissions: {contents: read}
jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: 1.27.x, check-latest: true}
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: actions/setup-python@v6
        with: {python-version: "3.15"}
      - name: Install Maven 3.10
        run: |
          mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$RUNNER_TEMP" \
            -DmarkersDirectory="$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo apt-get update -qq && sudo apt-get install -qq -y fonts-noto-cjk  # the layout tests measure text
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0  # real brokers run in user namespaces
      - run: .ci/nightly "$SEED"
        env:
          SEED: ${{ inputs.seed }}
  # Users compile mqsimtest with their own Go, and it relies on details of the runtime.
  stable-go:
    if: github.ref_type != 'tag'  # a new Go must not hold up a release
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: stable}
      - run: go test ./mqsimtest
      - run: .ci/fixtures go
      - run: examples/run virtualtime
