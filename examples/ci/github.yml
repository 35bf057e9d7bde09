# A complete GitHub Actions workflow. A pull request gets a verdict and a table of availability, loss and throughput, and fails if it
# makes a cluster worse. Each commit of main is added to a benchmark history on the branch gh-pages, which the workflow creates and pushes.
# Copy it to .github/workflows/mqsim.yml.
name: mqsim
on:
  pull_request:
  push: {branches: [main]}
permissions: {}
env:
  MQSIM_REPOSITORY: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork, not the path of the Go module
  MQSIM_REVISION: "<commit or tag>"  # replace this too; pinning it keeps the check stable
  MQSIM_FILES: .  # the files or directories of your deployments and scenarios, and flags such as --nodes 3
jobs:
  compare:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    permissions: {contents: read, pull-requests: write}
    concurrency: {group: "mqsim-${{ github.ref }}", cancel-in-progress: true}  # so the job of an earlier push cannot comment last
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 2}  # the merge commit, and its first parent: the target branch as it was merged
      - uses: actions/setup-go@v7
        with: {go-version: "1.27", cache: false}
      - id: program
        uses: actions/cache@v5
        with: {path: ~/go/bin/mqsim, key: "mqsim-${{ runner.os }}-${{ runner.arch }}-${{ env.MQSIM_REVISION }}"}
      - if: steps.program.outputs.cache-hit != 'true'
        run: dir=$(mktemp -d) && git clone -q "$MQSIM_REPOSITORY" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
      - run: |
          # shellcheck disable=SC2086
          mqsim compare --against HEAD^1 $MQSIM_FILES -q \
            --out markdown="$GITHUB_STEP_SUMMARY" --out verdict-markdown="$RUNNER_TEMP/verdict.md"
      # After a failed build, an error in the files or a timeout there is no verdict, and the comment must not keep that of an earlier push.
      - if: always()
        env: {COMMIT: "${{ github.event.pull_request.head.sha }}"}
        run: |
          cd "$RUNNER_TEMP"
          if [ -s verdict.md ]; then
            cp verdict.md comment.md
          else
            printf '### ❌ mqsim compare: NO VERDICT\n\nThe job ended before it could judge this change. Its log says why.\n' |
              tee -a "$GITHUB_STEP_SUMMARY" >comment.md
          fi
          printf '\nFor commit %s. [Summary and log](%s)\n' "$COMMIT" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID" >>comment.md
      # Remove this step, and pull-requests: write, if the summary is enough. The token of a fork cannot comment.
      - if: always() && github.event.pull_request.head.repo.full_name == github.repository
        uses: marocchino/sticky-pull-request-comment@v3
        with: {header: mqsim, path: "${{ runner.temp }}/comment.md"}

  # It is a job of its own so that no pull request runs with the right to push. Pull requests also share its cache.
  history:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    permissions: {contents: write}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: "1.27", cache: false}
      - id: program
        uses: actions/cache@v5
        with: {path: ~/go/bin/mqsim, key: "mqsim-${{ runner.os }}-${{ runner.arch }}-${{ env.MQSIM_REVISION }}"}
      - if: steps.program.outputs.cache-hit != 'true'
        run: dir=$(mktemp -d) && git clone -q "$MQSIM_REPOSITORY" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
      - run: |
          # A failed expectation is recorded too.
          # shellcheck disable=SC2086
          mqsim compare --against HEAD $MQSIM_FILES -q \
            --out benchmark-action="$RUNNER_TEMP/failures.json" --out capacity-benchmark-action="$RUNNER_TEMP/rates.json" || test $? = 1
      - run: |
          # The action needs its branch to exist.
          git ls-remote --exit-code origin refs/heads/gh-pages ||
            git push origin "$(git -c user.name=mqsim -c user.email=mqsim commit-tree -m 'Begin the history' "$(git mktree </dev/null)"):refs/heads/gh-pages"
      # The action draws its charts in dev/bench on the branch gh-pages. Publish that branch with GitHub Pages to see them.
      # Any edit can move a figure as much as another seed would, so the thresholds lie above that noise. A new MQSIM_REVISION can move all figures.
      # An alert compares by ratio, and a figure near 0 can double by chance. So it only comments on the commit, and does not fail the job.
      - uses: benchmark-action/github-action-benchmark@v1
        with:
          name: Sustainable rate
          tool: customBiggerIsBetter
          output-file-path: ${{ runner.temp }}/rates.json
          alert-threshold: 150%
          comment-on-alert: true
          auto-push: true
          github-token: ${{ github.token }}
      - uses: benchmark-action/github-action-benchmark@v1
        with:
          name: Loss and downtime
          tool: customSmallerIsBetter
          output-file-path: ${{ runner.temp }}/failures.json
          alert-threshold: 200%
          comment-on-alert: true
          auto-push: true
          github-token: ${{ github.token }}
