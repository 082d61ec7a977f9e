apiVersion: v2
name: attestry
description: One notary with its portal, on its own volume (docs/set-up/deploy.md#run-a-notary-on-kubernetes)
version: 1.1.0
kubeVersion: ">=1.29.0-0"
