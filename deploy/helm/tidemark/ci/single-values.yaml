# One node, for development.
brokers: {replicas: 1}
controllers: {replicas: 1}
replicationFactor: 1
registry: {enabled: true}
auth: {allowUnauthenticated: true}
