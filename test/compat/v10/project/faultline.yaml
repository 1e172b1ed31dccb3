files: [compose.yaml]
progress: ["SET order:*"]
require: [rto<=15s]
baseline: ../baselines/project.json
seeds: 1
within: 10s
