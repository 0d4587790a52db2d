# The control plane of the test bed. Sourced by testbed, and run in the cluster's directory and namespaces.

# One key serves TLS and signs the tokens of service accounts. All components and users share one administrator's token.
write_credentials() {
  local token
  token=$(openssl rand -hex 16)
  openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out certificate.pem -subj /CN=kubernetes \
    -addext "subjectAltName=IP:127.0.0.1,IP:${services%.*}.1,DNS:kubernetes.default.svc" 2> logs/openssl.log
  echo "$token,admin,admin,system:masters" > tokens.csv
  install -m 600 /dev/stdin kubeconfig << EOF
apiVersion: v1
kind: Config
clusters: [{name: testbed, cluster: {server: "https://127.0.0.1:6443", certificate-authority: certificate.pem}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: testbed, context: {cluster: testbed, user: admin}}]
current-context: testbed
EOF
}

start_control_plane() {
  write_credentials
  start etcd --data-dir etcd --unsafe-no-fsync \
    --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
  await bash -c ': < /dev/tcp/127.0.0.1/2379'
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 \
    --advertise-address "$address" --service-cluster-ip-range "$services" \
    --tls-cert-file certificate.pem --tls-private-key-file key.pem \
    --token-auth-file tokens.csv --authorization-mode RBAC --kubelet-preferred-address-types InternalIP \
    --service-account-issuer https://kubernetes.default.svc \
    --service-account-key-file key.pem --service-account-signing-key-file key.pem
  await kubectl get --raw /readyz
  # Without the last two controllers, a busy machine causes no eviction.
  start kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0 \
    --root-ca-file certificate.pem --service-account-private-key-file key.pem --flex-volume-plugin-dir plugins \
    --kube-api-qps 200 --controllers '*,-node-lifecycle-controller,-taint-eviction-controller'
  kubectl create --filename "$here/crds.yaml"
  await kubectl wait --for condition=Established --filename "$here/crds.yaml"
  await kubectl get serviceaccount default
}
