# Every key but `chart` and `spread`, which helm/faultline.yaml has.
files: [compose.yaml]
overrides: [compose.prod.yaml]
profiles: [replicated]
env: { TAG: '7.2' }
as: redis-7.4
placement:
  machines: { m1: [primary], m2: [replica] }
  zones: { east: [m1], west: [m2] }
size:
  data: 200MB
  writeRate: 1MB/s
  keys: 100k
  writesPerSecond: 500
  speeds: { network: 1Gbit/s, disk: 125MB/s, save: 80MB/s, load: 200MB/s, write: 190MB/s, flush: 500MB/s, fork: 80GB/s }
info: [primary.info]
slowDns: 3s
dnsTtl: 30s
require: [survives=1machine, rpo<=1s, rto<=15s]
failOn: high
accept:
  omissions: [proxy]
  findings:
    - id: no-sentinels
      reason: An operator promotes the replica.
baseline: ../baselines/project.json
seeds: 1
pairs: false
within: 10s
budget: 5m
