services:
  main:
    image: redis:7.2
    restart: always
    command: redis-server --appendonly yes --appendfsync always
    tmpfs: [/data]
