kubeadm init phase certs etcd-ca
for host in m2 m3; do ssh $host mkdir -p /etc/kubernetes/pki/etcd; scp /etc/kubernetes/pki/etcd/ca.* $host:/etc/kubernetes/pki/etcd/; done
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
for host in m1 m2 m3; do ssh $host bash < member.sh; done
kubeadm init phase certs apiserver-etcd-client
ssh m4 mkdir -p /etc/kubernetes/pki/etcd
scp /etc/kubernetes/pki/etcd/ca.crt m4:/etc/kubernetes/pki/etcd/
scp /etc/kubernetes/pki/apiserver-etcd-client.* m4:/etc/kubernetes/pki/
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
until etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key endpoint health --cluster; do sleep 1; done
ssh m4 kubeadm init --config kubeadm-config.yaml
