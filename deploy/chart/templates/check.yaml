# Helm stops the notary only after the new image was pulled, and has accepted the settings and the certificate.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-check
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      {{- include "attestry.pod" . | nindent 6 }}
      containers:
        - name: check
          {{- include "attestry.container" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              install -d -m 700 "$ATTESTRY_DATA"
              printenv SETTINGS > "$ATTESTRY_DATA/settings.yaml"
              for file in /secrets/*.secret; do
                [ ! -e "$file" ] || install -m 600 "$file" "$ATTESTRY_DATA/"
              done
              exec attestry "$@" --check
            - check
          args: [{{ include "attestry.arguments" . }}]
          env:
            - { name: SETTINGS, value: {{ .Values.settings | replace "$" "$$" | toJson }} }
            {{- include "attestry.env" . | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: scratch, mountPath: /data }
            - { name: secrets, mountPath: /secrets }
            - { name: tls, mountPath: /tls, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: scratch, emptyDir: {} }
        - { name: secrets, secret: { secretName: {{ .Values.secret }}, defaultMode: 0440 } }
        - { name: tls, secret: { secretName: {{ .Values.tlsSecret }}, defaultMode: 0440 } }
