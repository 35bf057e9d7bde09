# The limits for code that is newer than the release 42acb646; see .ci/lint.
version: "2"
linters:
  default: none
  enable: [gocyclo, lll, nolintlint]
  settings:
    gocyclo:
      min-complexity: 20
    lll:
      line-length: 160
    nolintlint:
      require-explanation: true
      require-specific: true
run:
  relative-path-mode: wd
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false
