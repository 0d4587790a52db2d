brokers: {replicas: 4}
external: {enabled: true, allowUnauthenticated: true}
racks: {enabled: true, kubectlImage: "registry.example.com/kubectl:1"}
