# values.schema.json describes each value.
images: { notary: "", services: "" }
podAddresses: 10.0.0.0/8,100.64.0.0/10,172.16.0.0/12,192.168.0.0/16
storage: { notary: 10Gi, db: 100Gi, etcd: 2Gi }
