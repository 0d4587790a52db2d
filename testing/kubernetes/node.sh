# The node of the test bed: containerd, kubelet, kube-proxy, DNS and volumes. Sourced by testbed.

readonly cni_plugins=${CNI_PATH:-/usr/lib/cni} containerd_socket=/run/testbed/containerd.sock volumes=40

check_node() {
  require kube-scheduler kubelet kube-proxy coredns containerd ctr runc iptables
  [[ -x $cni_plugins/bridge ]] || die "needs the CNI plug-ins in $cni_plugins, or their directory in CNI_PATH"
  [[ -w /sys/fs/cgroup/memory/cgroup.procs ]] || die "needs version 1 of cgroups"
}

# Moves this process to a new cgroup below its present one, in each hierarchy, so that the caller's limits still apply.
enter_cgroups() {
  local controller path cgroup
  while IFS=: read -r _ controller path; do
    controller=${controller#name=}
    path=/sys/fs/cgroup/${controller:-unified}$path
    [[ -d $path ]] || continue
    cgroup=$(mktemp -d "${path%/}/tidemark-testbed.XXXXXX")
    echo "$cgroup" >> cgroups
    [[ $controller != cpuset ]] || cp "$path"/cpuset.{cpus,mems} "$cgroup"
    # By default the whole cluster would have the weight of one thread.
    [[ ! -e $cgroup/cpu.shares ]] || echo 8192 > "$cgroup/cpu.shares"
    echo "$BASHPID" > "$cgroup/cgroup.procs"
  done <<< "$(< /proc/self/cgroup)"
}

remove_cgroups() {
  local cgroup deadline=$((SECONDS + 30))
  while read -r cgroup; do
    # The kernel releases a cgroup some time after its last process has ended.
    until [[ ! -d $cgroup ]] || find "$cgroup" -depth -type d -delete; do
      ((SECONDS < deadline)) || return
      sleep 0.5
    done
  done < "$dir/cgroups"
}

# Replaces everything of the machine that the kubelet and containerd write to.
isolate_node() {
  local path type options setting
  while read -r path type options; do
    umount "$path"
    mount -t "$type" -o "$options" cgroup "$path"
  done <<< "$(findmnt --raw --noheadings --types cgroup,cgroup2 --output TARGET,FSTYPE,FS-OPTIONS)"
  mkdir lib
  printf 'nameserver %s\nsearch svc.cluster.local cluster.local\n' "$address" > resolv.conf
  mount --bind resolv.conf /etc/resolv.conf
  mount -t tmpfs tmpfs /run
  mount --bind lib /var/lib
  mount --bind logs /var/log
  # The kubelet requires these values, which have no namespace, so it reads them from plain files.
  for setting in vm/{overcommit_memory=1,panic_on_oom=0} kernel/{panic=10,panic_on_oops=1} \
    kernel/keys/{root_maxkeys=1000000,root_maxbytes=25000000}; do
    echo "${setting#*=}" > "/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "/proc/sys/${setting%=*}"
  done
  mount --make-rshared /
  hostname node
}

create_network() {
  # A bridge without a fixed hardware address changes it as pods come and go.
  ip link add pods address 02:00:00:00:00:01 up type bridge
  ip address add "$address/${pods#*/}" dev pods
  ip route add "$services" dev pods
  mkdir /run/cni
  cat > /run/cni/pods.conflist << EOF
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "isDefaultGateway": true,
  "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "$pods"}}]}
EOF
}

start_containerd() {
  cat > containerd.toml << EOF
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "$cni_plugins", conf_dir = "/run/cni"}
EOF
  start containerd --config containerd.toml --address "$containerd_socket"
  pack_pause_image
  await ctr --address "$containerd_socket" --namespace k8s.io images import pause.tar
}

# The container that holds a pod's namespaces is this machine's sleep, with its libraries.
pack_pause_image() {
  { echo bin/sleep && ldd /bin/sleep | grep -oP '\s/\K\S+'; } | tar -c --dereference -f layer.tar -C / --files-from -
  cat > image.json << EOF
{"os": "linux", "architecture": "$(uname -m)", "config": {"Entrypoint": ["/bin/sleep", "infinity"]},
  "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"]}}
EOF
  echo '[{"Config": "image.json", "RepoTags": ["localhost/pause:1"], "Layers": ["layer.tar"]}]' > manifest.json
  tar -c --remove-files -f pause.tar manifest.json image.json layer.tar
}

# Each volume is used once, so a new claim always gets an empty one.
create_volumes() {
  local number
  cat > volumes.yaml << EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
EOF
  for number in $(seq "$volumes"); do
    mkdir -p "/var/lib/volumes/$number/lost+found"
    cat >> volumes.yaml << EOF
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$number}
spec:
  storageClassName: local
  capacity: {storage: 10Ti}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/$number}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
EOF
  done
  kubectl create --filename volumes.yaml > /dev/null
}

# The kubelet deletes the logs of a pod with the pod.
keep_pod_logs() {
  while sleep 2; do cp --recursive --link --force /var/log/pods/. /var/log/all-pods || true; done
}

start_node() {
  create_network
  start_containerd
  start kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0
  start kubelet --kubeconfig kubeconfig --config "$here/kubelet.yaml" --node-ip "$address" --cluster-dns "$address" \
    --container-runtime-endpoint "unix://$containerd_socket" --node-labels topology.kubernetes.io/zone=zone-a
  create_volumes
  await kubectl wait --for condition=Ready node/node
  # The controller that would remove this taint is off.
  kubectl taint node node node.kubernetes.io/not-ready-
  # Zero leaves a setting of the kernel as it is.
  start kube-proxy --kubeconfig kubeconfig --cluster-cidr "$pods" --oom-score-adj 0 --conntrack-max-per-core 0
  start keep_pod_logs
  start coredns -conf "$here/Corefile"
  await getent hosts kubernetes.default.svc.cluster.local
  await kubectl --server https://kubernetes.default.svc --request-timeout 5s get --raw /readyz
}
