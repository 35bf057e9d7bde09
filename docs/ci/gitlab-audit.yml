# A complete GitLab job for a repository that holds a cluster's configuration: a merge request fails if it makes the cluster
# weaker than that of the target branch. Include it in .gitlab-ci.yml.
mqsim-audit:
  image: golang:1.26
  rules: [{if: $CI_PIPELINE_SOURCE == "merge_request_event"}]
  variables:
    MQSIM_REPOSITORY: "<URL of a repository that has mqsim>"  # replace this: your clone, a mirror or a fork
    MQSIM_REVISION: "<commit or tag>"  # replace this too; the gate then changes only when you change it
    MQSIM_FILES: docker-compose.yml  # the files or the directory of your cluster, and flags such as --nodes 3
  cache: {key: mqsim-$MQSIM_REVISION, paths: [.mqsim/], when: always}
  script:
    - export GOBIN="$PWD/.mqsim" PATH="$PATH:$PWD/.mqsim"
    - |
      if [ ! -x .mqsim/mqsim ]; then
        dir=$(mktemp -d) && git clone -q "$MQSIM_REPOSITORY" "$dir" && git -C "$dir" checkout -q "${MQSIM_REVISION:?}" && go -C "$dir" install ./cmd/mqsim
      fi
    # A merged results pipeline has the target branch's SHA; any other starts from the merge base.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
    - git fetch -q --depth=1 origin "$base"
    - mqsim compare --against "$base" $MQSIM_FILES -q --out audit-junit=junit.xml
  artifacts:
    when: always
    reports: {junit: junit.xml}
