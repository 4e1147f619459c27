# title: Regenerating the manifest with kubeadm loses nothing
# fails: audit because /runs without --audit-log-path/
# costs: It runs again, and everything that had been added to the manifest by hand is gone without a word.
kubeadm init phase control-plane apiserver
until kubectl get --raw /readyz --request-timeout 3s; do sleep 1; done
