import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { directiveOf } from '../../../../../../sim/model/topology/topology.ts';

const ITEMS = 'downwardAPI: { items: [{ path: name, fieldRef: { fieldPath: metadata.name } }] }';

test.each([ITEMS, `projected: { sources: [{ ${ITEMS} }] }`])(
  "a start script can read its pod's name from the volume %s",
  (volume) => {
    const text = `apiVersion: v1
kind: Service
metadata: { name: db }
spec: { clusterIP: None, selector: { app: db } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: redis
          image: redis:7.0
          command:
            - sh
            - -c
            - if [ "$(cat /pod/name)" = db-0 ]; then exec redis-server; else exec redis-server --replicaof db-0.db 6379; fi
          volumeMounts: [{ name: pod, mountPath: /pod }]
      volumes: [{ name: pod, ${volume} }]`;
    const { processes } = importDeployment([{ file: 'a.yaml', text }], noOtherFiles);
    expect(processes.map((process) => directiveOf(process, 'replicaof') !== null)).toEqual([false, true]);
  },
);
