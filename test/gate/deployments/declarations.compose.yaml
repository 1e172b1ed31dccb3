services:
  db:
    image: redis:7.4
    restart: always
    command: redis-server /redis.conf
    configs: [{ source: settings, target: /redis.conf }]
    secrets: [token]
    volumes: ['data:/data']
configs:
  settings:
    name: db-settings
    content: appendonly yes
secrets:
  token: { external: true }
volumes:
  data:
    driver: local
    driver_opts: { type: nfs, o: addr=10.9.0.1, device: ':/exports/db' }
    labels: { team: shop }
