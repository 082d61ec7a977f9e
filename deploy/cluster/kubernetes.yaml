# Three notaries behind a balancer, on PostgreSQL with failover. Set up as in docs/cluster.md. It needs Kubernetes 1.31,
# three nodes, and a network that enforces NetworkPolicy. Each pod has a service of its name, which keeps its address.
apiVersion: apps/v1
kind: Deployment
metadata: { name: balancer }
spec:
  replicas: 2
  selector: { matchLabels: { app: balancer } }
  template:
    metadata:
      labels: { app: balancer }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
        sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "443" }]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: balancer } }
      containers:
        - name: balancer
          image: registry.example.gov/attestry-services
          args: [balancer]
          readinessProbe:
            tcpSocket: { port: 443 }
          resources:
            requests: { cpu: 100m, memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: secrets, mountPath: /secrets, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: secrets, secret: { secretName: balancer, defaultMode: 0440 } }
---
apiVersion: v1
kind: Service
metadata: { name: public }
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local # keeps the client's address, which the rate limits need
  selector: { app: balancer }
  ports: [{ name: https, port: 443 }]
---
apiVersion: v1
kind: Service
metadata: { name: balancer }
spec:
  selector: { app: balancer }
  ports: [{ name: postgresql, port: 5432 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: balancer }
spec:
  podSelector: { matchLabels: { app: balancer } }
  ingress:
    - ports: [{ port: 443 }]
    - from: [{ podSelector: { matchLabels: { app: notary } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: balancer }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: balancer } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: notary }
spec:
  replicas: 3
  ordinals: { start: 1 }
  podManagementPolicy: Parallel
  serviceName: notary
  selector: { matchLabels: { app: notary } }
  template:
    metadata:
      labels: { app: notary }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: notary } }
      containers:
        - name: notary
          image: registry.example.gov/attestry-notary
          args: [notary]
          # Any address of a pod: the NetworkPolicy lets only the balancers connect.
          env: [{ name: BALANCER_ADDRESSES, value: "10.0.0.0/8,100.64.0.0/10,172.16.0.0/12,192.168.0.0/16" }]
          readinessProbe:
            httpGet: { path: /healthz, port: 8080 }
          resources:
            requests: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: data, mountPath: /data }
            - { name: secrets, mountPath: /secrets, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: secrets, secret: { secretName: notary, defaultMode: 0440 } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: notary-1 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: notary-1 }
  publishNotReadyAddresses: true
  ports: [{ name: http, port: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: notary-2 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: notary-2 }
  publishNotReadyAddresses: true
  ports: [{ name: http, port: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: notary-3 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: notary-3 }
  publishNotReadyAddresses: true
  ports: [{ name: http, port: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: notary }
spec:
  podSelector: { matchLabels: { app: notary } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: balancer } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: notary }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: notary } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 3
  ordinals: { start: 1 }
  podManagementPolicy: Parallel
  serviceName: db
  selector: { matchLabels: { app: db } }
  template:
    metadata:
      labels: { app: db }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: db } }
      containers:
        - name: db
          image: registry.example.gov/attestry-services
          args: [database]
          readinessProbe:
            httpGet: { path: /readiness, port: 8008 }
          resources:
            requests: { cpu: "1", memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: data, mountPath: /var/lib/postgresql }
            - { name: secrets, mountPath: /secrets, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: secrets, secret: { secretName: database, defaultMode: 0440 } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: db-1 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: db-1 }
  publishNotReadyAddresses: true
  ports: [{ name: postgresql, port: 5432 }, { name: patroni, port: 8008 }]
---
apiVersion: v1
kind: Service
metadata: { name: db-2 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: db-2 }
  publishNotReadyAddresses: true
  ports: [{ name: postgresql, port: 5432 }, { name: patroni, port: 8008 }]
---
apiVersion: v1
kind: Service
metadata: { name: db-3 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: db-3 }
  publishNotReadyAddresses: true
  ports: [{ name: postgresql, port: 5432 }, { name: patroni, port: 8008 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: balancer } } }, { podSelector: { matchLabels: { app: db } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: db } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd }
spec:
  replicas: 3
  ordinals: { start: 1 }
  podManagementPolicy: Parallel
  serviceName: etcd
  selector: { matchLabels: { app: etcd } }
  template:
    metadata:
      labels: { app: etcd }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: etcd } }
      containers:
        - name: etcd
          image: registry.example.gov/attestry-services
          args: [etcd]
          readinessProbe:
            httpGet: { path: /health, port: 2379 }
          resources:
            requests: { cpu: 100m, memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: data, mountPath: /data }
      volumes:
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: etcd-1 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: etcd-1 }
  publishNotReadyAddresses: true
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
---
apiVersion: v1
kind: Service
metadata: { name: etcd-2 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: etcd-2 }
  publishNotReadyAddresses: true
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
---
apiVersion: v1
kind: Service
metadata: { name: etcd-3 }
spec:
  selector: { statefulset.kubernetes.io/pod-name: etcd-3 }
  publishNotReadyAddresses: true
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
---
# Anybody who can reach etcd controls the database.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: etcd }
spec:
  podSelector: { matchLabels: { app: etcd } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: db } } }, { podSelector: { matchLabels: { app: etcd } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: etcd }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: etcd } } }
