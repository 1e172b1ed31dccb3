services:
  a: { image: 'redis:7.4' }
  b: { image: 'redis:7.4', command: redis-server --replicaof a 6379 }
