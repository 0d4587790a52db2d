# docs/operations/kubernetes.md is the manual. Values marked "fixed" cannot change after the installation.

fullnameOverride: ""          # fixed; by default RELEASE-tidemark
clusterDomain: cluster.local  # fixed

image:
  repository: tidemark
  tag: ""                     # by default the chart's appVersion
  digest: ""                  # sha256:..., in place of the tag
  pullPolicy: IfNotPresent
  pullSecrets: []             # names

brokers:
  replicas: 3
  idOffset: 0                 # fixed; node.id is this plus the pod's index
  storage:
    size: 20Gi
    className: ""
  # The heap gets a quarter of the memory, and the page cache most of the rest. Set no CPU limit: a throttled broker
  # misses heartbeats.
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  nodeSelector: {}
  tolerations: []
  affinity: {}

controllers:
  replicas: 3
  # Fixed. false: the first pods of the brokers are also the controllers. true: these have pods of their own, to which
  # the values below apply.
  separate: false
  idOffset: 1000              # fixed
  storage:
    size: 5Gi
    className: ""
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
  affinity: {}

replicationFactor: 3          # of new topics, the internal ones included

# More keys of server.properties. A secret is written ${env:NAME} or ${dir:DIRECTORY:FILE}, and comes from
# pods.extraEnv or pods.extraVolumes.
config:
  # Other pods may wait for a machine, a volume or the image.
  initial.broker.registration.timeout.ms: 600000

tls:
  enabled: false              # fixed
  # The nodes' tls.crt, tls.key (PKCS#8) and ca.crt, of an authority for this cluster alone.
  existingSecret: ""
  subject: ""                 # of that certificate, as in RFC 2253; by default CN=FULLNAME.NAMESPACE
  clientsSecret: ""           # a tls.crt and tls.key to show to clients, in place of the nodes'
  certManager:
    enabled: false            # in place of existingSecret: creates an authority and the nodes' certificate
    issuerRef: {}             # in place of clientsSecret: {name: company, kind: ClusterIssuer}

# Logins by SCRAM-SHA-512, and ACLs. Needs TLS.
auth:
  enabled: false
  allowUnauthenticated: false # in place of enabled: whoever reaches a broker may read and delete all data
  allowRemoval: false         # lets these values switch off logins that the cluster had
  superUsers: []              # names
  # - name: billing
  #   existingSecret: billing-login
  #   key: password
  #   acls:                   # the options of "tidemark acls add"
  #     - {consumer: true, topic: bills, group: billing}
  users: []

# - {name: bills, partitions: 6, replicas: 3, config: {retention.ms: 86400000}}
# A change of config that deletes records also needs confirmDeletion: true.
topics: []

# A service for each broker, and one for bootstrapping. {index} stands for the index of the broker's pod.
external:
  enabled: false
  allowUnauthenticated: false
  type: NodePort              # or LoadBalancer, or ClusterIP behind your own gateway
  host: ""                    # advertised: kafka-{index}.example.com. For node ports by default the machine's address
  port: 0                     # advertised; 0 is the service's
  addIndexToPort: false
  bootstrapHost: ""           # for the certificate of cert-manager
  tlsSecret: ""               # a tls.crt and tls.key for this listener alone, such as of a public authority
  bootstrapNodePort: 31090
  firstNodePort: 31100
  trafficPolicy: ""           # by default Local, but Cluster for node ports with a host
  sourceRanges: []            # of load balancers
  annotations: {}             # of the brokers' services; values may have {index}
  bootstrapAnnotations: {}

# Sets broker.rack to the zone of the pod's machine, and lets consumers read in their own zone.
racks:
  enabled: false
  kubectlImage: ""            # before Kubernetes 1.35: an image with sh and kubectl, which gets the right to read nodes

registry:
  enabled: false              # the HTTP listener, with the schema registry and the console

tieredStorage:
  enabled: false
  url: ""                     # s3://BUCKET/PREFIX, or file:///PATH of a shared volume
  endpoint: ""
  region: ""
  pathStyleAccess: false
  existingSecret: ""          # with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; or annotate the service account

# For the Prometheus Operator.
monitoring:
  podMonitor: false
  alerts: false
  interval: 30s
  labels: {}                  # by which your Prometheus selects both

# Only pods of the release reach the ports between nodes. The lists have peers, as in a NetworkPolicy's "from".
networkPolicy:
  enabled: true
  clientsFrom: []             # by default everyone
  metricsFrom: []             # by default everyone, but no one if auth is enabled

# Keeps the pods up without their nodes, for the recovery of a lost quorum: see docs/operations/quorum-recovery.md.
quorumRecovery: false

disruptionBudget:
  enabled: true

# Refuses "kubectl scale", which would bypass the checks of an upgrade, and pauses a rolling update whenever a pod is
# not ready. The policies are cluster-scoped.
admissionPolicy:
  enabled: false

serviceAccount:
  annotations: {}

pods:
  onePerMachine: true
  minReadySeconds: 10
  allowUnsafeRollout: false   # lets an upgrade restart pods while another one is not ready
  terminationGracePeriodSeconds: 480   # a stop usually takes seconds, and may take 7.5 minutes
  priorityClassName: ""
  labels: {}
  annotations: {}
  extraEnv: []                # keys belong in config, not in variables KAFKA_...
  extraVolumes: []
  extraVolumeMounts: []
  securityContext:            # on OpenShift, set the three ids to null
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}

# The pods of hooks and of "helm test".
jobs:
  annotations: {}
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 512Mi}
