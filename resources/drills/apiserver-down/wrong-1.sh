# title: Regenerating the manifest with kubeadm loses nothing
# fails: audit because /runs without --audit-log-path/
# costs: The API server runs again, but every manual change to the manifest is silently lost.
kubeadm init phase control-plane apiserver
until kubectl get --raw /readyz --request-timeout 3s; do sleep 1; done
