apiVersion: v1
kind: ConfigMap
metadata: { name: store }
data:
  redis.conf: |
    appendonly yes
    dir /data
---
apiVersion: v1
kind: Service
metadata: { name: store }
spec:
  clusterIP: None
  selector: { app: store }
  ports: [{ name: redis, port: 6379 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: store }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: store } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store, labels: { team: shop } }
spec:
  serviceName: store
  replicas: 2
  updateStrategy: { type: RollingUpdate }
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      terminationGracePeriodSeconds: 20
      securityContext: { runAsUser: 999, fsGroup: 999 }
      nodeSelector: { kubernetes.io/os: linux }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: store } }
      containers:
        - name: redis
          image: redis:7.2
          command: [sh, -c]
          args:
            - |
              if [ "$HOSTNAME" = store-0 ]; then exec redis-server /conf/redis.conf; fi
              exec redis-server /conf/redis.conf --replicaof store-0.store 6379
          ports: [{ containerPort: 6379 }]
          securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          resources: { requests: { cpu: 100m }, limits: { memory: 512Mi } }
          livenessProbe: { exec: { command: [redis-cli, ping] }, periodSeconds: 5 }
          readinessProbe: { tcpSocket: { port: 6379 }, initialDelaySeconds: 15 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: conf, mountPath: /conf }
      volumes: [{ name: conf, configMap: { name: store } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
