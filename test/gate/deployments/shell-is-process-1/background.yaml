services:
  redis: {image: 'redis:7.4', restart: always, command: sh -c "redis-server --appendonly yes --daemonize yes && tail -f /dev/null", volumes: ['data:/data']}
volumes: {data: {}}
