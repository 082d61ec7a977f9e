apiVersion: v2
name: attestry
description: One notary with its portal, on its own volume (docs/kubernetes.md)
version: 1.1.0
kubeVersion: ">=1.29.0-0"
