tls: {enabled: true, existingSecret: nodes-tls}
auth:
  enabled: true
  superUsers: [admin]
  users:
    - {name: admin, existingSecret: logins, key: admin}
    - name: billing
      existingSecret: logins
      key: billing
      acls:
        - {producer: true, topic: bills, transactionalId: billing}
        - {consumer: true, topic: bills, group: "billing's $(group)"}
topics:
  - name: bills
    partitions: 3
    config: {retention.bytes: 1000000000, cleanup.policy: "compact,delete"}
registry: {enabled: true}
