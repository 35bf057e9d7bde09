name: ci
on:
  push: {branches: [main]}  # other branches are checked by their pull requests, and tags by release.yml
  pull_request:
  workflow_call:
permissions: {contents: read}
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90  # a run with empty caches on two slow cores; see CONTRIBUTING.md
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the linter tells new lines from old ones by the history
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
      - run: sudo apt-get update -qq && sudo apt-get install -qq -y fonts-noto-cjk  # the layout tests measure text
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0  # the Compose example is tested in user namespaces
      - run: .ci/run
