x-redis: &redis { image: 'redis:7.4', network_mode: host, restart: always }
services:
  main: { <<: *redis, command: redis-server --bind 127.0.0.1 }
  copy: { <<: *redis, command: redis-server --bind 127.0.0.1 --port 6380 --replicaof 127.0.0.1 6379 }
  sentinel-1:
    <<: *redis
    command:
      - sh
      - -c
      - |
        cat > /tmp/sentinel.conf <<EOF
        port 26379
        sentinel announce-ip 127.0.0.1
        sentinel monitor shop 127.0.0.1 6379 2
        sentinel down-after-milliseconds shop 3000
        EOF
        exec redis-sentinel /tmp/sentinel.conf
  sentinel-2:
    <<: *redis
    command:
      - sh
      - -c
      - |
        cat > /tmp/sentinel.conf <<EOF
        port 26380
        sentinel announce-ip 127.0.0.1
        sentinel monitor shop 127.0.0.1 6379 2
        sentinel down-after-milliseconds shop 3000
        EOF
        exec redis-sentinel /tmp/sentinel.conf
  sentinel-3:
    <<: *redis
    command:
      - sh
      - -c
      - |
        cat > /tmp/sentinel.conf <<EOF
        port 26381
        sentinel announce-ip 127.0.0.1
        sentinel monitor shop 127.0.0.1 6379 2
        sentinel down-after-milliseconds shop 3000
        EOF
        exec redis-sentinel /tmp/sentinel.conf
