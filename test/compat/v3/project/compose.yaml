services:
  primary:
    image: redis:${TAG}
    volumes: ['primary:/data']
  replica:
    image: redis:${TAG}
    command: redis-server --replicaof primary 6379
    profiles: [replicated]
    volumes: ['replica:/data']
volumes:
  primary:
  replica:
