# A sweep as a matrix of jobs: copy to .github/workflows/sweep.yaml. Each job takes a shard and uploads its lines; the last
# one merges them into the summary of the run. A finding makes the merge, and so the workflow, fail.
name: sweep
on:
  workflow_dispatch:
  schedule:
    - cron: "17 3 * * *"
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        model: [kafka, rocketmq, rabbitmq]
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: 1.27.x, check-latest: true}
      - run: go build -o mqsim ./cmd/mqsim
      - name: sweep
        # 1 and 3 are findings and INVALID runs: the merge reports them.
        run: |
          ./mqsim sweep --random --model ${{ matrix.model }} --seeds 1..500 --shard ${{ matrix.shard }}/4 \
            --results ${{ matrix.model }}-${{ matrix.shard }}.jsonl || code=$?
          case "${code:-0}" in 0|1|3) ;; *) exit "$code" ;; esac
      - uses: actions/upload-artifact@v7
        with:
          name: lines-${{ matrix.model }}-${{ matrix.shard }}
          path: "*.jsonl"
  merge:
    needs: shard
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        model: [kafka, rocketmq, rabbitmq]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: 1.27.x, check-latest: true}
      - uses: actions/download-artifact@v8
        with: {pattern: "lines-${{ matrix.model }}-*", merge-multiple: true}
      - run: go build -o mqsim ./cmd/mqsim
      - run: |
          set -o pipefail
          ./mqsim merge ${{ matrix.model }}-*.jsonl -f markdown | tee -a "$GITHUB_STEP_SUMMARY"
