apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { word: example-word }
---
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisReplication
metadata: { name: shop }
spec:
  clusterSize: 2
  kubernetesConfig:
    image: opstree/redis:v7.0.15
    redisSecret: { name: login, key: word }
  sentinel: { size: 3, redisSecret: { name: login, key: word } }
