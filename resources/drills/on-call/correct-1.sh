# title: Repair, then restart every kubelet and replace the application's pods
for host in m1 m2 m3; do until curl -skf https://$host:6443/readyz; do sleep 1; done; done
for host in m1 m2 m3 m4 m5; do ssh $host systemctl restart kubelet; done
until kubectl -n shop rollout restart deployment/web; do sleep 1; done
until kubectl -n shop rollout status deployment/web --timeout=60s; do sleep 1; done
