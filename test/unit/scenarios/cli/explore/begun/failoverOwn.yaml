apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { password: example-word }
---
apiVersion: databases.spotahome.com/v1
kind: RedisFailover
metadata: { name: shop }
spec:
  auth: { secretPath: login }
  redis:
    image: redis:7.4
    port: 7000
    resources: { limits: { memory: 1Gi } }
    customConfig: [maxmemory 500mb]
    shutdownConfigMap: bye
    customLivenessProbe: { exec: { command: [redis-cli, ping] } }
    customReadinessProbe: { exec: { command: [/ready.sh] } }
    tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20 }]
  sentinel: { replicas: 1 }
