# A control plane without kubeadm, as in "Kubernetes the Hard Way": downloaded binaries run as systemd units.
# m1 becomes control-1, and m2 worker-1.
set -euo pipefail
hostnamectl set-hostname control-1
ssh m2 hostnamectl set-hostname worker-1
for host in m1 m2; do
  printf '%s control-1.lab.test control-1\n%s worker-1\n' $IP1 $IP2 | ssh $host 'cat >> /etc/hosts'
  echo 'ARCH="amd64"' | ssh $host 'cat >> /etc/environment'
done

download() {
  # the newest release, and its checksum

  local place="https://dl.k8s.io/release/$(curl -Ls https://dl.k8s.io/release/stable.txt)/bin/linux/$ARCH"
  for program; do
    echo $place/$program > list
    wget -q -i list
    echo "$(curl -sL $place/$program.sha256)  $program" | sha256sum --check --quiet
    install $program /usr/local/bin/
  done
}
unit() {
  printf '[Service]\nExecStart=/usr/local/bin/%s\nRestart=on-failure\nRestartSec=1\n[Install]\nWantedBy=multi-user.target\n' "$*" > /etc/systemd/system/$1.service
  systemctl daemon-reload
  systemctl enable -q $1
  systemctl restart $1
}
on() { ssh $1 "set -eu; $(declare -f download unit); cd /root; $2"; }

openssl ecparam -name prime256v1 -genkey -out ca.key
openssl req -x509 -new -key ca.key -subj /CN=ca -out ca.crt
certificate() {
  openssl ecparam -name prime256v1 -genkey -noout -out $1.key
  openssl req -new -key $1.key -subj "$2" |
    openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -out $1.crt -extfile <(echo subjectAltName=DNS:control-1.lab.test,IP:127.0.0.1)
  local config="kubectl config --kubeconfig $1.kubeconfig"
  $config set-cluster lab --server https://control-1.lab.test:6443 --certificate-authority ca.crt --embed-certs
  $config set-credentials $1 --client-certificate $1.crt --client-key $1.key --embed-certs
  $config set-context default --cluster lab --user $1
  $config use-context default
} > /dev/null
certificate admin /CN=admin/O=system:masters
certificate scheduler /CN=system:kube-scheduler
certificate manager /CN=system:kube-controller-manager
certificate worker /CN=system:node:worker-1/O=system:nodes
for host in control-1 worker-1; do scp worker.kubeconfig $host:~; done

cat > encryption.yaml <<END
kind: EncryptionConfig
apiVersion: v1
resources:
  - resources: [secrets]
    providers:
      - aescbc: { keys: [{ name: key1, secret: $(head -c 32 /dev/urandom | base64) }] }
END
cat > scheduler.yaml <<END
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: { kubeconfig: /root/scheduler.kubeconfig }
END
on control-1 '
  download kube-apiserver kube-scheduler kube-controller-manager
  unit etcd --name %H --data-dir /var/lib/by-hand --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$(hostname -f):2379
  unit kube-apiserver --etcd-servers http://$(hostname -f):2379 --authorization-mode Node,RBAC --client-ca-file /root/ca.crt \
    --tls-cert-file /root/admin.crt --tls-private-key-file /root/admin.key --encryption-provider-config /root/encryption.yaml \
    --service-account-issuer https://control-1 --service-account-key-file /root/admin.key --service-account-signing-key-file /root/admin.key
  until kubectl --kubeconfig admin.kubeconfig get --raw /readyz &> /dev/null; do sleep 0.2; done
  unit kube-scheduler --config /root/scheduler.yaml
  unit kube-controller-manager --kubeconfig /root/manager.kubeconfig --use-service-account-credentials --root-ca-file /root/ca.crt'
on worker-1 '
  iptables -F; iptables -t nat -F; iptables -X; iptables -P FORWARD ACCEPT
  curl -sL https://dl.k8s.io/v1.36.7/kubernetes-node-linux-$ARCH.tar.gz | tar xz
  cp kubernetes/node/bin/{kubelet,kube-proxy} /usr/local/bin/
  rm -r /usr/lib/systemd/system/kubelet.service.d
  containerd config default > /etc/containerd/config.toml
  crictl config --set runtime-endpoint=unix:///run/containerd/containerd.sock --set debug=false
  [ $(crictl config --get debug) = false ]
  unit kube-proxy
  unit kubelet --kubeconfig /root/worker.kubeconfig'

mkdir .kube
cp admin.kubeconfig .kube/config
kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml > /dev/null
