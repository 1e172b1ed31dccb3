files: [../deployments/groups.compose.yaml]
baseline: ../baselines/groups.json
seeds: 1
within: 10s
