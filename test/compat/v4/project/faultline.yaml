# `cache` is the only key that v3 does not have.
files: [compose.yaml]
cache: true
require: [rto<=15s]
baseline: ../baselines/project.json
seeds: 1
within: 10s
