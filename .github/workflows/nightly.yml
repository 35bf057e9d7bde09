# Runs .ci/nightly every night, and before a release.
name: nightly
on:
  schedule: [{cron: "17 2 * * *"}]
  workflow_dispatch:
  workflow_call:
permissions: {contents: read}
jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version-file: go.mod}
      - uses: actions/setup-node@v7
        with: {node-version: 24}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 17}
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0  # real brokers run in user namespaces
      - run: .ci/nightly
