# An upgrade in progress: the replicas are newer than their primary.
services:
  old:
    image: redis:7.2
  newer:
    image: redis:8.2
    command: ["redis-server", "--replicaof", "old", "6379"]
  fork:
    image: valkey/valkey:8
    command: ["valkey-server", "--replicaof", "old", "6379"]
