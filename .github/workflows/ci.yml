name: ci
on:
  push: {branches: [main]}  # other branches are checked by their pull requests, and tags by release.yml
  pull_request:
  workflow_call:
permissions: {contents: read}
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the linter tells new lines from old ones by the history
      - uses: actions/setup-go@v7
        with: {go-version: 1.27.x, check-latest: true}
      - uses: actions/setup-node@v7
        with: {node-version: 24}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 17}
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo apt-get update -qq && sudo apt-get install -qq -y fonts-noto-cjk  # the layout tests measure text
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0  # the Compose example is tested in user namespaces
      - run: .ci/run
