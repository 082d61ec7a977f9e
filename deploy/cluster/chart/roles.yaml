# What differs among the four kinds of pod. `from` lists who may connect; a role with `data` is a StatefulSet of three.
balancer:
  image: services
  argument: balancer
  secret: balancer
  probe: { tcpSocket: { port: 443 } }
  requests: { cpu: 100m, memory: 128Mi }
  from: [notary]
notary:
  image: notary
  argument: notary
  secret: notary
  data: /data
  probe: { httpGet: { path: /healthz, port: 8080 } }
  requests: { cpu: "1", memory: 512Mi }
  ports: [{ name: http, port: 8080 }]
  from: [balancer]
db:
  image: services
  argument: database
  secret: database
  data: /var/lib/postgresql
  probe: { httpGet: { path: /readiness, port: 8008 } }
  requests: { cpu: "1", memory: 2Gi }
  ports: [{ name: postgresql, port: 5432 }, { name: patroni, port: 8008 }]
  from: [balancer, db]
etcd: # anybody who can reach it controls the database
  image: services
  argument: etcd
  data: /data
  probe: { httpGet: { path: /health, port: 2379 } }
  requests: { cpu: 100m, memory: 256Mi }
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
  from: [db, etcd]
