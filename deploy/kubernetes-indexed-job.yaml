# A sweep on many machines: an Indexed Job runs one shard per index, each keeps its lines on a shared volume and a
# restarted pod goes on where the killed one was. JOB_COMPLETION_INDEX is set by Kubernetes; the number of completions
# is in no variable, so --shard says auto/8: keep it equal to completions.
#
#   docker build -f deploy/Dockerfile -t REGISTRY/mqsim:1 . && docker push REGISTRY/mqsim:1     # and write it under image:
#   kubectl apply -f deploy/kubernetes-indexed-job.yaml
#   kubectl wait --for=condition=complete --timeout=2h job/mqsim-sweep
#   mqsim merge results/part-*.jsonl -f markdown        # where the volume is mounted
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: mqsim-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: mqsim-sweep
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 2
  # 2 is a wrong command line, 4 an empty selection: no second try mends them. A pod that the cluster itself moves away
  # costs no try.
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: {operator: In, values: [2, 4]}
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget}]
  template:
    spec:
      restartPolicy: Never
      # fsGroup lets the image's user write to the volume. If your storage ignores it, as NFS may, grant that group access there.
      securityContext: {runAsNonRoot: true, fsGroup: 10001}
      containers:
        - name: mqsim
          image: REGISTRY/mqsim:1
          command: [/bin/sh, -c]
          args:
            # 1 and 3 are findings and INVALID runs: answers, which the merge reports, and no failures of the job.
            - |
              mqsim sweep --random --model kafka --seeds 1..2000 \
                --shard auto/8 --results /results/part-$JOB_COMPLETION_INDEX.jsonl -q || code=$?
              case "${code:-0}" in 0|1|3) ;; *) exit "$code" ;; esac
          resources:
            requests: {cpu: "2", memory: 1Gi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: mqsim-results
