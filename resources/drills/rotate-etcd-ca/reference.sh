# etcd and the API server read `ca.crt` only at startup, so you will restart them twice. This function restarts both on one node at a time. It goes on when the API server is ready, which it is only after the member has rejoined.
rolling_restart() {
  for host in m1 m2 m3; do
    ssh $host 'cd /etc/kubernetes
      mv manifests/kube-apiserver.yaml manifests/etcd.yaml .
      while crictl ps --name "^(etcd|kube-apiserver)$" -q | grep -q .; do sleep 0.5; done
      mv kube-apiserver.yaml etcd.yaml manifests/
      until curl -skf https://localhost:6443/readyz; do sleep 0.5; done'
  done
}
# Keep a copy of the certificates on every node, so that you can go back.
for host in m1 m2 m3; do ssh $host cp -a /etc/kubernetes/pki /root/pki.before; done
# Create the new CA once, in another directory. kubeadm would keep an existing CA.
kubeadm init phase certs etcd-ca --cert-dir /root/new
# **Phase 1: trust both CAs.** The new CA comes first in the bundle, because kubeadm signs with the first certificate, and `ca.key` must be its key.
cat /root/new/etcd/ca.crt /etc/kubernetes/pki/etcd/ca.crt > /root/bundle.crt
# Install the bundle and the new key on every node.
for host in m1 m2 m3; do
  scp /root/bundle.crt $host:/etc/kubernetes/pki/etcd/ca.crt
  scp /root/new/etcd/ca.key $host:/etc/kubernetes/pki/etcd/ca.key
done
# Load the bundle everywhere before any certificate changes.
rolling_restart
# **Phase 2: replace the certificates.** Each node has four from this CA, and the API server's is outside the directory `etcd`. They are read for every new connection, so no restart is needed.
for host in m1 m2 m3; do
  for name in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do ssh $host kubeadm certs renew $name; done
done
# **Phase 3: drop the old CA.** Leave only the new certificate in `ca.crt`. The running processes still trust both.
for host in m1 m2 m3; do scp /root/new/etcd/ca.crt $host:/etc/kubernetes/pki/etcd/ca.crt; done
# Before the restart, verify that no certificate was missed: all twelve must be `OK`.
for host in m1 m2 m3; do
  ssh $host 'cd /etc/kubernetes/pki; openssl verify -CAfile etcd/ca.crt etcd/{server,peer,healthcheck-client}.crt apiserver-etcd-client.crt'
done
# Only this restart makes the leaked key useless.
rolling_restart
# Test it with an old client certificate. Both ports of every member must refuse it with a TLS alert.
for host in m1 m2 m3; do
  for port in 2379 2380; do
    curl -sS --cacert /root/new/etcd/ca.crt --cert /root/pki.before/etcd/healthcheck-client.crt --key /root/pki.before/etcd/healthcheck-client.key https://$host:$port/version 2>&1 | grep alert
  done
done
