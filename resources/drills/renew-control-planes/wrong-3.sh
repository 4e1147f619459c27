# title: kubectl works again once it stops verifying the server's certificate
# fails: trusted because /expired/
# fails: year because /apiserver.crt on m1/
# costs: kubectl sends its requests to any server that answers, and every other client still rejects the API servers.
for host in m1 m2 m3; do ssh $host 'kubectl config set-cluster $(kubectl config get-clusters | tail -1) --insecure-skip-tls-verify=true; kubectl get nodes'; done
