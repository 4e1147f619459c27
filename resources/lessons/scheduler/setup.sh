# CoreDNS must be on m1 before there are workers, or its requests would change the numbers in the text.
until [ "$(kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath='{..nodeName}')" = "m1 m1" ]; do sleep 0.2; done
# A spare host has the certificates of a control-plane node, so it is reset before it joins as a worker.
join=$(kubeadm token create --print-join-command)
ssh m2 "kubeadm reset --force && $join" &
ssh m3 "kubeadm reset --force && $join"
wait
until [ "$(kubectl get nodes --no-headers | grep -c ' Ready')" = 3 ]; do sleep 0.2; done
until [ -z "$(kubectl get nodes -o jsonpath='{..taints[*].key}')" ]; do sleep 0.2; done
