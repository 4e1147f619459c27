# first, while the workload can still connect
drill writes 10
case {{which}} in
  etcd-server) drill expire m1 /etc/kubernetes/pki/etcd/server.crt ;;
  apiserver-etcd-client) drill expire m1 /etc/kubernetes/pki/apiserver-etcd-client.crt ;;
esac
# established connections keep working after their certificates expire
mv /etc/kubernetes/manifests/*.yaml /etc/kubernetes/
while crictl ps -q | grep -q .; do sleep 0.3; done
mv /etc/kubernetes/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml /etc/kubernetes/manifests/
until crictl ps --name etcd -q | grep -q . && crictl ps -a --name kube-apiserver -q | grep -q .; do sleep 0.3; done
