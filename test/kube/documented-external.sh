# "Set up a High Availability etcd Cluster with kubeadm" on m1 to m3, then the external way of "Creating Highly Available Clusters with
# kubeadm" on m4 to m6, behind m7. The commands are from those pages; instructions such as "on every host" are loops.
set -e
address() { getent hosts "$1" | awk '{print $1}'; }
for host in m1 m2 m3; do ssh $host <<'ON_EACH'; done
cat << EOF > /etc/systemd/system/kubelet.service.d/kubelet.conf
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: false
authorization:
  mode: AlwaysAllow
cgroupDriver: systemd
address: 127.0.0.1
containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock
staticPodPath: /etc/kubernetes/manifests
EOF
cat << EOF > /etc/systemd/system/kubelet.service.d/20-etcd-service-manager.conf
[Service]
ExecStart=
ExecStart=/usr/bin/kubelet --config=/etc/systemd/system/kubelet.service.d/kubelet.conf
Restart=always
EOF
systemctl daemon-reload
systemctl restart kubelet
systemctl status kubelet
ON_EACH

export HOST0=$(address m1) HOST1=$(address m2) HOST2=$(address m3)
mkdir -p /tmp/${HOST0}/ /tmp/${HOST1}/ /tmp/${HOST2}/
HOSTS=(${HOST0} ${HOST1} ${HOST2})
NAMES=(infra0 infra1 infra2)
for i in "${!HOSTS[@]}"; do
HOST=${HOSTS[$i]}
NAME=${NAMES[$i]}
cat << EOF > /tmp/${HOST}/kubeadmcfg.yaml
---
apiVersion: "kubeadm.k8s.io/v1beta4"
kind: InitConfiguration
nodeRegistration:
    name: ${NAME}
localAPIEndpoint:
    advertiseAddress: ${HOST}
---
apiVersion: "kubeadm.k8s.io/v1beta4"
kind: ClusterConfiguration
etcd:
    local:
        serverCertSANs:
        - "${HOST}"
        peerCertSANs:
        - "${HOST}"
        extraArgs:
        - name: initial-cluster
          value: ${NAMES[0]}=https://${HOSTS[0]}:2380,${NAMES[1]}=https://${HOSTS[1]}:2380,${NAMES[2]}=https://${HOSTS[2]}:2380
        - name: initial-cluster-state
          value: new
        - name: name
          value: ${NAME}
        - name: listen-peer-urls
          value: https://${HOST}:2380
        - name: listen-client-urls
          value: https://${HOST}:2379
        - name: advertise-client-urls
          value: https://${HOST}:2379
        - name: initial-advertise-peer-urls
          value: https://${HOST}:2380
EOF
done

kubeadm init phase certs etcd-ca
certificates() { for name in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do kubeadm init phase certs $name --config=/tmp/$1/kubeadmcfg.yaml; done; }
USER=ubuntu
for HOST in $HOST2 $HOST1; do
  certificates $HOST
  cp -R /etc/kubernetes/pki /tmp/${HOST}/
  find /etc/kubernetes/pki -not -name ca.crt -not -name ca.key -type f -delete
  find /tmp/${HOST} -name ca.key -type f -delete
  scp -r /tmp/${HOST}/* ${USER}@${HOST}:
  ssh ${USER}@${HOST} <<'THERE'
sudo -Es
chown -R root:root pki
mv pki /etc/kubernetes/
kubeadm init phase etcd local --config=$HOME/kubeadmcfg.yaml
THERE
done
certificates $HOST0
kubeadm init phase etcd local --config=/tmp/${HOST0}/kubeadmcfg.yaml
until ETCDCTL_API=3 etcdctl --cert /etc/kubernetes/pki/etcd/peer.crt --key /etc/kubernetes/pki/etcd/peer.key --cacert /etc/kubernetes/pki/etcd/ca.crt \
  --endpoints https://${HOST0}:2379 endpoint health; do sleep 0.5; done

for host in m4 m5 m6; do ssh $host "echo '$(address m7) cluster-endpoint' >> /etc/hosts"; done
ssh m7 'apt-get install -y haproxy && cat > /etc/haproxy/haproxy.cfg && systemctl restart haproxy' <<CFG
listen apiserver
    bind *:6443
    mode tcp
    timeout check 10s
    default-server inter 500
$(for host in m4 m5 m6; do echo "    server $host $(address $host):6443 check"; done)
CFG

eval $(ssh-agent)
ssh-add ~/.ssh/id_rsa
export CONTROL_PLANE="ubuntu@$(address m4)"
scp /etc/kubernetes/pki/etcd/ca.crt "${CONTROL_PLANE}":
scp /etc/kubernetes/pki/apiserver-etcd-client.crt "${CONTROL_PLANE}":
scp /etc/kubernetes/pki/apiserver-etcd-client.key "${CONTROL_PLANE}":
ssh -A $CONTROL_PLANE <<FIRST
set -e
sudo mkdir -p /etc/kubernetes/pki/etcd
sudo mv ca.crt /etc/kubernetes/pki/etcd
sudo mv apiserver-etcd-client.* /etc/kubernetes/pki
cat > kubeadm-config.yaml <<EOF
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: stable
controlPlaneEndpoint: "cluster-endpoint:6443"
etcd:
  external:
    endpoints:
      - https://$HOST0:2379
      - https://$HOST1:2379
      - https://$HOST2:2379
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
EOF
sudo kubeadm init --config kubeadm-config.yaml --upload-certs > init.txt
export KUBECONFIG=/etc/kubernetes/admin.conf
kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
for host in m5 m6; do grep -A2 '^  kubeadm join' init.txt | ssh \$host; done
kubectl wait --for=condition=Ready node --all --timeout=120s
FIRST
