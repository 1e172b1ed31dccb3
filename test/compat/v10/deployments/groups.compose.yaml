services:
  queue:
    image: redis:7.4
    restart: always
  cache:
    image: redis:7.4
    restart: always
  setup:
    image: redis:7.4
    command: redis-cli -h cache FLUSHALL
