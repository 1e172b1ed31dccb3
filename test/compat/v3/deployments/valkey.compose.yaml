# A primary and a replica with an AOF, and no mount.
services:
  primary:
    image: valkey/valkey:9.0
    command: valkey-server --appendonly yes
    restart: always
  replica:
    image: valkey/valkey:9.0
    command: valkey-server --appendonly yes --replicaof primary 6379
    restart: always
