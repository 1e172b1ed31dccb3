architecture: standalone
master: { readinessProbe: { initialDelaySeconds: 120 } }
