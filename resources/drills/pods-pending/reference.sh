case {{cause}} in
  scheduler) sed -i 's/scheduler.config/scheduler.conf/' /etc/kubernetes/manifests/kube-scheduler.yaml ;;
  taint) kubectl taint node m1 maintenance- ;;
  resources) kubectl patch deployment {{app}} --type json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/resources/requests/cpu","value":"100m"}]' ;;
esac
kubectl rollout status deployment/{{app}} --timeout 90s
