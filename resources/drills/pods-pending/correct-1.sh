# title: patch the request as 0.1, remove the taint by a patch, and regenerate the scheduler's manifest
case {{cause}} in
  scheduler) kubeadm init phase control-plane scheduler --config /etc/kubernetes/kubeadm-config.yaml ;;
  taint) kubectl patch node m1 --type merge -p '{"spec": {"taints": null}}' ;;
esac
kubectl patch deployment {{app}} --type json -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/resources", "value": {"requests": {"cpu": "0.1", "memory": "16Mi"}}}]'
kubectl rollout status deployment/{{app}}
