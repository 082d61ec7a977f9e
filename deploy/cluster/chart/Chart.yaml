apiVersion: v2
name: attestry-cluster
description: Three notaries behind a balancer, on PostgreSQL with failover (docs/cluster.md)
version: 1.0.0
kubeVersion: ">=1.31.0-0"
