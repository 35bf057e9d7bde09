# A complete GitLab job. A merge request gets a verdict and a table of availability, loss and throughput, and fails if it makes a
# cluster worse. On the default branch, its artifacts are the benchmark history. Include it in .gitlab-ci.yml.
mqsim:
  image: golang:1.27
  stage: test  # if your `stages` lack this one, name one of them
  # It has no rules, so it joins your pipelines and starts no merge request pipeline, which would replace them as the merge check.
  # If your own jobs start such pipelines by their rules, and not by `workflow: rules`, give it the same rules.
  # A branch pipeline compares with the default branch of its own project, which checks nothing in a fork. So if you take merge requests
  # from forks, move all jobs to merge request pipelines, with these lines in .gitlab-ci.yml itself:
  #   workflow:
  #     rules:
  #       - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  #       - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  #       - if: $CI_COMMIT_TAG
  variables:
    MQSIM_REPOSITORY: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork, not the path of the Go module
    MQSIM_REVISION: "<commit or tag>"  # replace this too; pinning it keeps the check stable
    MQSIM_FILES: .  # the files or directories of your deployments and scenarios, and flags such as --nodes 3
    GIT_DEPTH: 0  # the merge base can be any number of commits back
  cache: {key: mqsim-$MQSIM_REVISION, paths: [.mqsim/], when: always}
  script:
    - export GOBIN="$PWD/.mqsim" PATH="$PATH:$PWD/.mqsim"
    - |
      if [ ! -x .mqsim/mqsim ]; then
        dir=$(mktemp -d) && git clone -q "$MQSIM_REPOSITORY" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
      fi
    # A merge request names its base. In the pipeline of a fork, origin is the fork, so its branches say nothing about the target.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
    - test -n "$base" || git fetch -q origin "${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-$CI_DEFAULT_BRANCH}"
    - test "$CI_COMMIT_BRANCH" != "$CI_DEFAULT_BRANCH" || history="--out benchmark-action=failures.json --out capacity-benchmark-action=rates.json"
    - mqsim compare --against "${base:-FETCH_HEAD}..." $MQSIM_FILES -q --out markdown=mqsim.md --out run-junit=junit.xml $history
  artifacts:
    when: always
    expose_as: mqsim report  # a link in the merge request
    paths: [mqsim.md, failures.json, rates.json]
    reports: {junit: junit.xml}
