{{- define "attestry.container" -}}
image: {{ .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Release.Name }} }
data:
  settings.yaml: {{ .Values.settings | toJson }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  annotations: {{ .Values.service.annotations | toJson }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  externalTrafficPolicy: Local # keeps the client's address, which the rate limits need
  {{- end }}
  selector: { app: {{ .Release.Name }} }
  ports: [{ name: https, port: 443, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ .Release.Name }} }
spec:
  serviceName: {{ .Release.Name }}
  selector: { matchLabels: { app: {{ .Release.Name }} } }
  template:
    metadata:
      labels: { app: {{ .Release.Name }} }
      annotations: { settings: {{ .Values.settings | sha256sum | quote }} } # a change restarts it
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      # Commands in the pod reach the notary under the name in its certificate.
      hostAliases: [{ ip: 127.0.0.1, hostnames: [{{ .Values.host | quote }}] }]
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      initContainers:
        - name: settings
          {{- include "attestry.container" . | nindent 10 }}
          command: [sh, -ec]
          args:
            - |
              install -d -m 700 /data/notary
              for file in /settings/settings.yaml /secrets/*.secret; do
                [ ! -e "$file" ] || install -m 600 "$file" /data/notary/
              done
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: settings, mountPath: /settings }
            - { name: secrets, mountPath: /secrets }
      containers:
        - name: notary
          {{- include "attestry.container" . | nindent 10 }}
          args: [up, --host, 0.0.0.0, --port, "8080", --public-url, "https://{{ .Values.host }}", --tls-cert, /tls/tls.crt, --tls-key, /tls/tls.key, --security-log, "-"]
          env:
            - { name: ATTESTRY_DATA, value: /data/notary }
            - { name: ATTESTRY_SERVER, value: "https://{{ .Values.host }}:8080" }
            - { name: NODE_EXTRA_CA_CERTS, value: /tls/tls.crt }
            - name: ATTESTRY_PASSPHRASE
              valueFrom: { secretKeyRef: { name: {{ .Values.secret }}, key: passphrase } }
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          readinessProbe:
            httpGet: { path: /healthz, port: 8080, scheme: HTTPS }
          resources: {{ .Values.resources | toJson }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: data, mountPath: /data }
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- if .Values.backups }}
            - { name: backups, mountPath: /backups }
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: settings, configMap: { name: {{ .Release.Name }} } }
        - { name: secrets, secret: { secretName: {{ .Values.secret }}, defaultMode: 0440 } }
        - { name: tls, secret: { secretName: {{ .Values.tlsSecret }}, defaultMode: 0440 } }
  volumeClaimTemplates:
    {{- range $name, $volume := pick .Values "data" "backups" }}
    {{- with $volume }}
    - metadata: { name: {{ $name }} }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ .size }} } }
        {{- with .storageClass }}
        storageClassName: {{ . }}
        {{- end }}
    {{- end }}
    {{- end }}
