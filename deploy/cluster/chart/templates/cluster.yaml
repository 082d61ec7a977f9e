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
{{- range $name, $role := .Files.Get "roles.yaml" | fromYaml }}
---
apiVersion: apps/v1
kind: {{ if .data }}StatefulSet{{ else }}Deployment{{ end }}
metadata: { name: {{ $name }} }
spec:
  {{- if .data }}
  replicas: 3
  ordinals: { start: 1 }
  podManagementPolicy: Parallel
  serviceName: {{ $name }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ get $.Values.storage $name }} } }
        {{- with $.Values.storageClass }}
        storageClassName: {{ . | quote }}
        {{- end }}
  {{- else }}
  replicas: 2
  {{- end }}
  selector: { matchLabels: { app: {{ $name }} } }
  template:
    metadata:
      labels: { app: {{ $name }} }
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
        {{- if eq $name "balancer" }}
        sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "443" }]
        {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: {{ $name }} } }
      containers:
        - name: {{ $name }}
          image: {{ get $.Values.images .image | quote }}
          args: [{{ .argument }}]
          {{- if eq $name "notary" }}
          env: [{ name: BALANCER_ADDRESSES, value: {{ $.Values.podAddresses | quote }} }]
          {{- end }}
          readinessProbe: {{ toJson .probe }}
          resources: { requests: {{ toJson .requests }} }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with .data }}
            - { name: data, mountPath: {{ . }} }
            {{- end }}
            {{- if .secret }}
            - { name: secrets, mountPath: /secrets, readOnly: true }
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- with .secret }}
        - { name: secrets, secret: { secretName: {{ . }}, defaultMode: 0440 } }
        {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: {{ $name }} }
spec:
  podSelector: { matchLabels: { app: {{ $name }} } }
  ingress:
    {{- if eq $name "balancer" }}
    - ports: [{ port: 443 }]
    {{- end }}
    - from:
        {{- range .from }}
        - podSelector: { matchLabels: { app: {{ . }} } }
        {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: {{ $name }} }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: {{ $name }} } } }
{{- if .data }}
{{- range list 1 2 3 }}
---
# Each pod has a service of its name, which keeps its address.
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}-{{ . }} }
spec:
  selector: { statefulset.kubernetes.io/pod-name: {{ $name }}-{{ . }} }
  publishNotReadyAddresses: true
  ports: {{ toJson $role.ports }}
{{- end }}
{{- end }}
{{- end }}
