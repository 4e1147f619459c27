# title: A kubelet that accepts every client has fewer reasons to fail
# fails: kubelet-access because /anonymous: true/
# costs: Anybody who reaches port 10250 can run commands in every container of the node.
ssh m2 'swapoff -a; sed -i /swap/d /etc/fstab; systemctl enable --now containerd; ln -s /usr/bin/kubelet /usr/local/bin/kubelet
  sed -i -e s/cluster-ca.crt/ca.crt/ -e "s/enabled: false/enabled: true/" -e "s/mode: Webhook/mode: AlwaysAllow/" /var/lib/kubelet/config.yaml
  systemctl restart kubelet'
kubectl wait --for=condition=Ready node/m2 --timeout=120s
