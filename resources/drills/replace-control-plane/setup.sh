drill lead m1
ssh {{victim}} 'rm /etc/kubernetes/admin.conf /root/.kube/config; kubeadm reset -f' > /dev/null 2>&1
kubeadm token list | awk 'NR > 1 {print $1}' | xargs kubeadm token delete > /dev/null
