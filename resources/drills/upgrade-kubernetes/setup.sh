kubectl wait --for=condition=Ready nodes --all --timeout=300s > /dev/null
kubectl create deployment web --image=nginx:1.27 --replicas=6 --dry-run=client -o json |
  jq '.spec.template.spec.topologySpreadConstraints = [{maxSkew: 1, topologyKey: "kubernetes.io/hostname", whenUnsatisfiable: "ScheduleAnyway", labelSelector: .spec.selector}]' |
  kubectl create -f - > /dev/null
kubectl rollout status deployment/web > /dev/null
