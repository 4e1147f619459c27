drill retry sh -c 'kubectl get deployment web || kubectl create deployment web --image=nginx:1.27' > /dev/null
until kubectl get events -o name | grep -q web; do sleep 0.3; done
