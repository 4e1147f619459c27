kubectl create deployment web --image=nginx:1.27 --replicas=2
until [ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 2 ]; do sleep 0.2; done
