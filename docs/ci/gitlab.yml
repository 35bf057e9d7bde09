# A complete GitLab job: run the scenarios, publish JUnit, keep the report, gate on a baseline. Include it in
# .gitlab-ci.yml of a repository that holds your scenarios in scenarios/ and a baseline in baseline.json
# (`mqsim run scenarios/*.yaml -f baseline -o baseline.json` makes it).
mqsim:
  image: golang:1.26
  variables:
    MQSIM: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork
    MQSIM_REVISION: "<commit or tag>"  # replace this too; the gate then changes only when you change it
  script:
    - dir=$(mktemp -d) && git clone -q "$MQSIM" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
    # The gate runs whether expectations failed or not; the job fails with either.
    - mqsim run scenarios/*.yaml -q -f baseline -o new.json --out junit=junit.xml --out html=report.html || failed=$?
    - mqsim compare baseline.json new.json --max-regress 5%
    - exit ${failed:-0}
  artifacts:
    when: always
    reports: {junit: junit.xml}
    paths: [report.html, new.json]
