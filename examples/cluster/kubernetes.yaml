# A sweep in 8 shards. Each pod prints its results, so no shared storage is needed.
# They must fit into its log (10 MiB by default). Make the image available to your cluster, and name
# it below.
#
#   docker build --file examples/cluster/Dockerfile --tag dynamo:local .
#   kubectl apply --filename examples/cluster/kubernetes.yaml
#   kubectl wait --for=condition=complete --timeout=1h job/dynamo-sweep
#   kubectl logs --selector job-name=dynamo-sweep --tail=-1 | grep '^{' > shards.jsonl
#   dynamo merge shards.jsonl
apiVersion: v1
kind: ConfigMap
metadata:
  name: dynamo-sweep
data:
  script.txt: |
    dynamo 1
    # How likely is a stale read 5 ms after a write?
    setup nodes=5 n=3 w=1
    at 0s c1.1 put cart "milk"
    when quorum-met request=c1.1 after 5ms c2.1 get cart
    until 300ms
---
apiVersion: batch/v1
kind: Job
metadata:
  name: dynamo-sweep
spec:
  completionMode: Indexed
  # The number of shards, as in --shard below.
  completions: 8
  parallelism: 4
  backoffLimit: 8
  podFailurePolicy:
    rules:
      # A retry cannot fix an invalid script or argument.
      - action: FailJob
        onExitCodes: { operator: In, values: [2] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          # Built from the Dockerfile beside this file. Add your registry to the name.
          image: dynamo:local
          imagePullPolicy: IfNotPresent
          workingDir: /sweep
          # The shell computes the shard, because the index starts at 0. Exit code 3 means that
          # some runs were truncated, which `dynamo merge` reports.
          command:
            - sh
            - -c
            - >-
              dynamo sweep script.txt --vary r=1..3 --seeds 0..4000
              --shard $((JOB_COMPLETION_INDEX + 1))/8 --output -;
              code=$?; [ $code -eq 3 ] || exit $code
          resources:
            requests: { cpu: "1", memory: 256Mi }
          volumeMounts:
            - { name: script, mountPath: /sweep, readOnly: true }
      volumes:
        - name: script
          configMap: { name: dynamo-sweep }
