# Two data nodes and three sentinels, as a shop would have them.
services:
  cart:
    image: redis:7.0
    command: redis-server /etc/redis/redis.conf --maxmemory ${CART_MEMORY:-64mb}
    restart: unless-stopped
    labels:
      faultline.machine: machine-1
      faultline.zone: zone-a
    volumes:
      - ./redis.conf:/etc/redis/redis.conf:ro
      - cart:/data
  cart-copy:
    image: redis:7.0
    command: ["redis-server", "/etc/redis/redis.conf", "--replicaof", "cart", "6379"]
    restart: unless-stopped
    labels:
      faultline.machine: machine-2
      faultline.zone: zone-b
    volumes:
      - ./redis.conf:/etc/redis/redis.conf:ro
  watcher:
    image: bitnami/redis-sentinel:7.0
    env_file: ./watcher.env
    environment:
      REDIS_SENTINEL_QUORUM: 2
    deploy:
      replicas: 3
volumes:
  cart:
