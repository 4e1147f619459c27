drill lead m1
ssh {{victim}} 'rm /etc/kubernetes/admin.conf /root/.kube/config; kubeadm reset -f' > /dev/null
