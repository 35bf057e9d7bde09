# .ci/lint decides from which commit on each linter applies.
version: "2"
linters:
  default: standard
  enable: [gocyclo, lll, nolintlint]
  exclusions:
    generated: disable
  settings:
    gocyclo:
      min-complexity: 20
    lll:
      line-length: 160
    nolintlint:
      require-explanation: true
      require-specific: true
run:
  relative-path-mode: cfg
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false
