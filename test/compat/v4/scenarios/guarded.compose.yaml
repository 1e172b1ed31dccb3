# A primary and a replica that want a password.
services:
  cache:
    image: redis:7.0
    command: ["redis-server", "--requirepass", "secret", "--masterauth", "secret", "--save", ""]
  copy:
    image: redis:7.0
    command: ["redis-server", "--replicaof", "cache", "6379", "--requirepass", "secret", "--masterauth", "secret", "--save", ""]
