# A complete GitHub Actions workflow for a repository that holds a cluster's configuration: a pull request fails if it makes the
# cluster weaker than that of the target branch. Copy it to .github/workflows/audit.yml.
name: audit
on:
  pull_request:
  push: {branches: [main]}  # only builds mqsim: pull requests share the cache of this branch
permissions: {contents: read}
env:
  MQSIM_REPOSITORY: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork
  MQSIM_REVISION: "<commit or tag>"  # replace this too; the gate then changes only when you change it
  MQSIM_FILES: docker-compose.yml  # the files or the directory of your cluster, and flags such as --nodes 3
jobs:
  audit:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 2}  # the merge commit, and its first parent: the target branch as it was merged
      - uses: actions/setup-go@v7
        with: {go-version: "1.26", cache: false}
      - id: program
        uses: actions/cache@v5
        with: {path: ~/go/bin/mqsim, key: "mqsim-${{ runner.os }}-${{ runner.arch }}-${{ env.MQSIM_REVISION }}"}
      - if: steps.program.outputs.cache-hit != 'true'
        run: dir=$(mktemp -d) && git clone -q "$MQSIM_REPOSITORY" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
      - if: github.base_ref
        run: mqsim compare --against HEAD^1 $MQSIM_FILES -q --fail-on-incomplete --out markdown="$GITHUB_STEP_SUMMARY"
