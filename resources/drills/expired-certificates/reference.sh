# kubectl is unavailable, so read the log of the API server's newest container. It cannot connect to etcd on port 2379.
crictl logs $(crictl ps -a --name kube-apiserver -q | head -1) 2>&1 | grep 'failed to connect' | tail -n 3
# etcd is running, and its log shows the other side: the connections arrive, and fail in the TLS handshake.
crictl logs $(crictl ps --name etcd -q) 2>&1 | grep 'rejected connection' | tail -n 3
# This reads the files, so it needs no API server. In the `RESIDUAL TIME` column, `{{which}}` is `<invalid>`.
kubeadm certs check-expiration
# Sign new certificates with the CA keys on this host. Renewing all of them is safe, and leaves none to expire next month.
kubeadm certs renew all
# To restart static pods, you need a place for their manifests outside the directory that the kubelet watches.
mkdir -p /root/manifests
# Stop the control plane, so that no process keeps an old certificate. Wait until the containers are gone, or the kubelet may not notice that the files were missing.
mv /etc/kubernetes/manifests/*.yaml /root/manifests/
while crictl ps -q | grep -q .; do sleep 0.5; done
# Start the pods again, and wait until the API server is ready. `/readyz` includes its connection to etcd.
mv /root/manifests/*.yaml /etc/kubernetes/manifests/
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
# A successful write proves the whole path from kubectl to etcd.
until kubectl create namespace {{ns}}; do sleep 1; done
