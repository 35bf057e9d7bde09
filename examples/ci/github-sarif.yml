# A complete GitHub Actions workflow that shows the findings of an audit as code scanning alerts, each on the line of its setting.
# Copy it to .github/workflows/audit-alerts.yml. Code scanning must be available in the repository.
# Run the audit in the repository's top folder. GitHub's warning about an "inconsistent fingerprint" is harmless.
name: audit-alerts
on: [push, pull_request]
permissions:
  contents: read
  security-events: write
  actions: read  # for a private repository
env:
  MQSIM_REPOSITORY: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork, not the path of the Go module
  MQSIM_REVISION: "<commit or tag>"  # replace this too; pinning it keeps the check stable
jobs:
  audit:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: "1.27", cache: false}
      - id: program
        uses: actions/cache@v5
        with: {path: ~/go/bin/mqsim, key: "mqsim-${{ runner.os }}-${{ runner.arch }}-${{ env.MQSIM_REVISION }}"}
      - if: steps.program.outputs.cache-hit != 'true'
        run: dir=$(mktemp -d) && git clone -q "$MQSIM_REPOSITORY" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
      - run: mqsim audit . -f sarif -o audit.sarif --fail-on none  # code scanning decides which alerts fail a pull request
      - if: always()  # after an internal error, the file still has the other deployments
        uses: github/codeql-action/upload-sarif@v4
        with: {sarif_file: audit.sarif, category: mqsim}
