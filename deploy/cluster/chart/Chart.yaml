apiVersion: v2
name: attestry-cluster
description: Three notaries behind a balancer, on PostgreSQL with failover (docs/set-up/several-notaries.md#run-a-cluster-in-containers)
version: 1.0.0
kubeVersion: ">=1.31.0-0"
