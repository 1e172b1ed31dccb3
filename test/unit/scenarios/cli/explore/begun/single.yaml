apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: Redis
metadata: { name: shop }
spec:
  kubernetesConfig: { image: 'opstree/redis:v7.0.15' }
