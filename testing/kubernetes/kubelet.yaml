apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
clusterDomain: cluster.local
resolvConf: ""
# Only the test bed's own network reaches the kubelet.
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
# The machine stays as it is.
protectKernelDefaults: true
failSwapOn: false
oomScoreAdj: 0
volumePluginDir: /var/lib/kubelet/volume-plugins
# No pod is evicted, and no image removed.
evictionHard: {memory.available: "0%"}
imageGCHighThresholdPercent: 100
