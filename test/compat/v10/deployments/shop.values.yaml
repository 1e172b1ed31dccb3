# Values of the chart "redis": three pods, each with a sentinel.
architecture: replication
auth:
  enabled: false
sentinel:
  enabled: true
  masterSet: cart
  quorum: 2
  downAfterMilliseconds: 3000
replica:
  replicaCount: 3
  persistence:
    enabled: true
commonConfiguration: |-
  appendonly yes
  save ""
