apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Release.Name }} }
data:
  settings.yaml: {{ .Values.settings | toJson }}
  prepare.sh: {{ .Files.Get "prepare.sh" | toJson }}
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
      {{- include "attestry.pod" . | nindent 6 }}
      initContainers:
        - name: prepare
          {{- include "attestry.container" . | nindent 10 }}
          command: [sh, /settings/prepare.sh]
          args: [{{ include "attestry.arguments" . }}]
          env:
            - { name: IMAGE, value: {{ .Values.image | quote }} }
            - { name: RESTORE, value: {{ .Values.restore | default "" | quote }} }
            - { name: REVISION, value: "{{ if .Values.restore }}{{ .Release.Revision }}{{ end }}" }
            {{- include "attestry.env" . | nindent 12 }}
          resources: {{ .Values.resources | toJson }}
          volumeMounts:
            - { name: settings, mountPath: /settings }
            - { name: secrets, mountPath: /secrets }
            {{- include "attestry.mounts" . | nindent 12 }}
      containers:
        - name: notary
          {{- include "attestry.container" . | nindent 10 }}
          args: [{{ include "attestry.arguments" . }}]
          env:
            {{- include "attestry.env" . | nindent 12 }}
          readinessProbe:
            httpGet: { path: /healthz, port: 8080, scheme: HTTPS }
          resources: {{ .Values.resources | toJson }}
          volumeMounts:
            {{- include "attestry.mounts" . | nindent 12 }}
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
