services:
  primary:
    image: redis:7.4
    restart: always
  replica:
    image: redis:7.4
    command: redis-server --replicaof primary 6379
    restart: always
