apiVersion: v2
name: esaas
description: Search clusters as a service
type: application
version: 0.3.0
kubeVersion: ">=1.30.0-0"
