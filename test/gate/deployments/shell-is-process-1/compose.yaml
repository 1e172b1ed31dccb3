services:
  redis: {image: 'redis:7.4', restart: always, command: sh -c "redis-server --save 900 1", volumes: ['data:/data']}
volumes: {data: {}}
