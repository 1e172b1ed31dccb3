apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisCluster
metadata: { name: shop }
spec:
  clusterSize: 3
  kubernetesConfig:
    image: opstree/redis:v7.2.6
    resources: { limits: { memory: 1Gi } }
