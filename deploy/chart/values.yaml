# values.schema.json describes each value. `attestry init --for kubernetes` writes host and settings.
# We recommend the setting `publicTimeStamps: true`: DigiCert and Sectigo then confirm times, and see only a hash.
image: ""
host: ""
settings: ""
restore: ""
secret: notary
tlsSecret: notary-tls
service:
  type: LoadBalancer
  annotations: {}
data:
  size: 50Gi
backups:
  size: 100Gi
resources:
  requests: { cpu: "1", memory: 1Gi }
env: []
imagePullSecrets: []
