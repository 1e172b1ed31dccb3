# A primary and two replicas; nobody watches them.
services:
  redis-main:
    image: redis:7.0
    command: redis-server --repl-diskless-sync-delay 0 --save ""
  redis-replica:
    image: redis:7.0
    deploy:
      replicas: 2
    command: redis-server --replicaof redis-main 6379 --repl-diskless-sync-delay 0 --save ""
