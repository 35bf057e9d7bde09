# A complete GitHub Actions workflow: run and audit the scenarios, publish JUnit and a summary, keep the report, and compare with the
# target branch. Copy it to .github/workflows/mqsim.yml of a repository that holds your scenarios in scenarios/.
name: mqsim
on:
  pull_request:
  push: {branches: [main]}  # only builds mqsim: pull requests share the cache of this branch
permissions: {contents: read, checks: write}
env:
  MQSIM_REPOSITORY: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork
  MQSIM_REVISION: "<commit or tag>"  # replace this too; the gate then changes only when you change it
jobs:
  availability:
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
        run: |
          mqsim compare --against HEAD^1 scenarios -q --fail-on-incomplete --out markdown="$GITHUB_STEP_SUMMARY" \
            --out run-junit=junit.xml --out run-html=report.html --out audit-html=audit.html --out run-baseline=new.json
      - if: always() && github.base_ref
        uses: mikepenz/action-junit-report@v6
        with:
          report_paths: junit.xml
          annotate_only: ${{ github.event.pull_request.head.repo.fork == true }}  # the token of a fork cannot write checks
      - if: always() && github.base_ref
        uses: actions/upload-artifact@v7
        with:
          name: mqsim
          path: |
            report.html
            audit.html
            new.json
