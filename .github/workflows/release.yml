# Publishes the archives, the static site and their checksums for a tag such as v0.3.0.
name: release
on:
  push: {tags: ["v*"]}
permissions: {contents: write}
jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  nightly:
    uses: ./.github/workflows/nightly.yml
    with: {seed: "1000"}  # so that the outcome does not depend on the day
  release:
    needs: [ci, nightly]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/setup-go@v7
        with: {go-version: 1.27.x, check-latest: true}
      - name: Check that the tag is the program's version
        run: go run ./cmd/mqsim version | grep -Fx "mqsim ${GITHUB_REF_NAME#v}"
      - run: make dist
      - run: .ci/check-archive dist/mqsim-linux-amd64.tar.gz
      - run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
