tieredStorage:
  enabled: true
  url: s3://archive/cluster-1
  endpoint: http://store:9000
  region: eu-central-1
  pathStyleAccess: true
  existingSecret: store-login
topics:
  - name: history
    partitions: 1
    config: {remote.storage.enable: true, segment.bytes: 1048576, local.retention.ms: 1000}
auth: {allowUnauthenticated: true}
