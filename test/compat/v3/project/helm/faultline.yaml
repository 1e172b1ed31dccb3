# The other forms of `placement` and `require`.
files: [../../deployments/shop.values.yaml]
chart: bitnami/redis
spread: false
placement: placement.yaml
require: rpo<=2s,rto<=60s
baseline: ../../baselines/helm.json
seeds: 1
within: 10s
