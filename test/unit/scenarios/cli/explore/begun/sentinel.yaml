apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisReplication
metadata: { name: shop }
spec:
  kubernetesConfig:
    image: opstree/redis:v8.2.1
    resources: { limits: { memory: 1Gi } }
    updateStrategy: { type: OnDelete }
  storage: { volumeClaimTemplate: {} }
  TLS: { secret: { secretName: certs } }
  livenessProbe: { exec: { command: [/alive.sh] } }
---
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisSentinel
metadata: { name: watch }
spec:
  redisSentinelConfig: { redisReplicationName: shop, resolveHostnames: 'yes' }
