{{- define "attestry.pod" -}}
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
{{- end -}}

{{- define "attestry.container" -}}
image: {{ .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end -}}

{{- define "attestry.arguments" -}}
up, --host, 0.0.0.0, --port, "8080", --public-url, "https://{{ .Values.host }}", --tls-cert, /tls/tls.crt, --tls-key, /tls/tls.key, --security-log, "-"
{{- end -}}

{{- define "attestry.env" -}}
- { name: ATTESTRY_DATA, value: /data/notary }
- { name: ATTESTRY_SERVER, value: "https://{{ .Values.host }}:8080" }
- { name: ATTESTRY_SERVER_CERT, value: /tls/tls.crt }
- { name: NODE_EXTRA_CA_CERTS, value: /tls/tls.crt }
- name: ATTESTRY_PASSPHRASE
  valueFrom: { secretKeyRef: { name: {{ .Values.secret }}, key: passphrase } }
{{- range .Values.env }}
- {{ toJson . }}
{{- end }}
{{- end -}}

{{- define "attestry.mounts" -}}
- { name: tmp, mountPath: /tmp }
- { name: data, mountPath: /data }
- { name: tls, mountPath: /tls, readOnly: true }
{{- if .Values.backups }}
- { name: backups, mountPath: /backups }
{{- end }}
{{- end -}}
