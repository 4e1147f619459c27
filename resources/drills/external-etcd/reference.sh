# Create etcd's CA once. Members and clients trust each other because this CA signs all of their certificates.
kubeadm init phase certs etcd-ca
# Copy the CA with its key, so that each etcd host can sign certificates for its own name and address.
for host in m2 m3; do ssh $host mkdir -p /etc/kubernetes/pki/etcd; scp /etc/kubernetes/pki/etcd/ca.* $host:/etc/kubernetes/pki/etcd/; done
# All three hosts need the same steps, so write them as a script. It runs the kubelet without an API server, creates the host's certificates, and writes etcd's static pod manifest with all three members in `initial-cluster`.
cat > member.sh <<'SCRIPT'
set -e
printf '[Service]\nExecStart=\nExecStart=/usr/bin/kubelet --pod-manifest-path=/etc/kubernetes/manifests\n' > /etc/systemd/system/kubelet.service.d/20-etcd-service-manager.conf
systemctl daemon-reload
systemctl restart kubelet
cat > kubeadmcfg.yaml <<CFG
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    extraArgs:
    - name: initial-cluster
      value: m1=https://{{m1.address}}:2380,m2=https://{{m2.address}}:2380,m3=https://{{m3.address}}:2380
CFG
for name in etcd-server etcd-peer etcd-healthcheck-client; do kubeadm init phase certs $name --config kubeadmcfg.yaml; done
kubeadm init phase etcd local --config kubeadmcfg.yaml
SCRIPT
# Run it on each host. The kubelets start the pods, and the cluster elects a leader as soon as two are running.
for host in m1 m2 m3; do ssh $host bash < member.sh; done
# The API server is a client of etcd, so it needs a client certificate from the same CA.
kubeadm init phase certs apiserver-etcd-client
# Create kubeadm's usual certificate directories on m4.
ssh m4 mkdir -p /etc/kubernetes/pki/etcd
# m4 needs the CA certificate to verify the members, but not the CA's key.
scp /etc/kubernetes/pki/etcd/ca.crt m4:/etc/kubernetes/pki/etcd/
# Copy the client certificate and its key.
scp /etc/kubernetes/pki/apiserver-etcd-client.* m4:/etc/kubernetes/pki/
# With `etcd.external`, kubeadm creates no local etcd. List all three endpoints, so that the API server can fail over.
ssh m4 'cat > kubeadm-config.yaml' <<CFG
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: stable
etcd:
  external:
    endpoints:
    - https://{{m1.address}}:2379
    - https://{{m2.address}}:2379
    - https://{{m3.address}}:2379
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
CFG
# Wait until all three members are healthy, because kubeadm's preflight checks connect to etcd.
until etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key endpoint health --cluster; do sleep 1; done
# Create the control plane on m4. It has three static pods instead of the usual four.
ssh m4 kubeadm init --config kubeadm-config.yaml
