services:
  redis:
    image: redis:7.4
    command: redis-server --appendonly yes --appendfsync always
    restart: always
    volumes: ['./data:/data']
  shop: { image: 'node:26', environment: { REDIS_URL: 'redis://redis:6379' } }
