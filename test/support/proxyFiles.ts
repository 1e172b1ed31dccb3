/** Small deployments with an HAProxy. */
import { ScenarioError } from '../../engine/index.ts';
import { importDeployment } from '../../sim/index.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';

export const ROLE_CHECK: string = String.raw`option tcp-check
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master`;

/** Returns a typical haproxy.cfg for the servers at these addresses. */
export const haproxyCfg = (
  servers: readonly string[],
  check: string = ROLE_CHECK,
  options: string = '',
): string => `defaults
  mode tcp
  timeout connect 2s
listen redis
  bind :6379
  ${check}
${servers.map((place, index) => `  server s${index} ${place} check inter 1s fall 1 rise 1 ${options}\n`).join('')}`;

export const MOUNTED = 'image: "haproxy:2.8", volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg"]';

/** Returns a Compose file with `main`, its replica `copy`, and a service `lb` that has the given YAML keys. */
export const composeWith = (lb: string = MOUNTED, options: string = ''): string => `services:
  main: {image: "redis:7.0", command: "redis-server --appendonly yes ${options}", ports: ["7001:6379"]}
  copy: {image: "redis:7.0", command: "redis-server --replicaof main 6379 ${options}"}
  lb: {${lb}}
`;

/** Imports the first `given` files; they may refer to the others. */
export const importFiles = (files: Readonly<Record<string, string>>, given: number = 1): Topology =>
  importDeployment(
    Object.entries(files)
      .slice(0, given)
      .map(([file, text]) => ({ file, text })),
    (file) => {
      const text = files[file];
      if (text === undefined) throw new ScenarioError(`${file}: no such file`);
      return text;
    },
  );

const indented = (text: string): string => text.replace(/^/gm, '    ');

/** A StatefulSet of one server behind the Service `store`, and two pods of HAProxy. */
export const podsWith = (config: string, clusterIp: string = '""'): string => `apiVersion: v1
kind: Service
metadata: {name: store}
spec: {clusterIP: ${clusterIp}, selector: {app: store}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  template:
    metadata: {labels: {app: store}}
    spec:
      containers: [{name: redis, image: "redis:7.0", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates: [{metadata: {name: data}}]
---
apiVersion: v1
kind: Service
metadata: {name: front}
spec: {selector: {app: lb}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: lb}
spec:
  replicas: 2
  template:
    metadata: {labels: {app: lb}}
    spec:
      containers:
        - name: haproxy
          image: haproxy:2.8
          ports: [{name: health, containerPort: 8404}]
          livenessProbe: {httpGet: {path: /, port: health}, periodSeconds: 2}
          volumeMounts: [{name: config, mountPath: /usr/local/etc/haproxy}]
      volumes: [{name: config, configMap: {name: lb}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: lb}
data:
  haproxy.cfg: |
${indented(`${config}listen stats\n  mode http\n  bind :8404\n  stats auth admin:hidden`)}
`;
