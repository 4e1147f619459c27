kubectl create -f - <<YAML
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits:
    - type: Container
      default: {memory: 256Mi}
YAML
kubectl create serviceaccount ci
kubectl create role pod-creator --verb=create --resource=pods
kubectl create rolebinding ci-creates-pods --role=pod-creator --serviceaccount=default:ci
kubectl config set-credentials ci --token="$(kubectl create token ci --duration=720h)"

cat > /root/report.yaml <<YAML
apiVersion: v1
kind: Pod
metadata:
  name: report
spec:
  containers:
    - name: report
      image: nginx
      resources:
        requests: {memory: 512Mi}
YAML

until kubectl --user=ci auth can-i create pods; do sleep 0.2; done
until kubectl get serviceaccount default; do sleep 0.2; done
