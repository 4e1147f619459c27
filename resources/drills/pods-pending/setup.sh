cpu=100m
case {{cause}} in
  scheduler)
    sed -i 's/--kubeconfig=.*/&ig/' /etc/kubernetes/manifests/kube-scheduler.yaml
    until crictl logs $(crictl ps -a --name kube-scheduler -q | head -1) 2>&1 | grep -q scheduler.config; do sleep 0.2; done ;;
  taint) kubectl taint node m1 maintenance=true:NoSchedule > /dev/null ;;
  resources) cpu=100 ;;
esac
kubectl create deployment {{app}} --image=nginx:1.27 --replicas=2 --dry-run=client -o json |
  jq ".spec.template.spec.containers[0].resources = {requests: {cpu: \"$cpu\"}}" | kubectl create -f - > /dev/null
until [ "$(kubectl get pods -l app={{app}} -o name | wc -l)" = 2 ]; do sleep 0.2; done
