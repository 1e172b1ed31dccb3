apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  replicas: 1
  selector: { matchLabels: { app: store } }
  template:
    metadata:
      labels: { app: store }
    spec:
      containers:
        - { name: redis, image: 'redis:7.2' }
