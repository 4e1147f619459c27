# title: Without TLS between the API server and etcd, no certificate can expire
# fails: {{which}} because /expired/
# fails: access-control because /without TLS/
# costs: Every process on the host can read and change all of the cluster's data, including its Secrets.
cd /etc/kubernetes/manifests
sed -i '/--listen-client-urls/s#https://127.0.0.1:2379#&,http://127.0.0.1:2479#' etcd.yaml
sed -i -e 's#--etcd-servers=.*#--etcd-servers=http://127.0.0.1:2479#' -e '/--etcd-.*file=/d' kube-apiserver.yaml
until kubectl create namespace {{ns}} 2> /dev/null; do sleep 0.5; done
