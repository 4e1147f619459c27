kubectl create -f - <<YAML
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: signs.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Sign, plural: signs}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Text, type: string, jsonPath: .spec.text}
        - {name: Shown, type: string, jsonPath: .status.shown}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, properties: {text: {type: string}}}
            status: {type: object, properties: {shown: {type: string}}}
YAML

cat > /root/door.yaml <<YAML
apiVersion: example.com/v1
kind: Sign
metadata:
  name: door
spec:
  text: Open
YAML

# All but the first line fit into the terminal, with line numbers, at 1280x800.
cat > /root/controller.sh <<'SH'
#!/bin/bash
{ kubectl get signs -w -o name & kubectl get configmaps -w -o name; } | while read event; do
  desired=$(kubectl get sign door -o jsonpath='{.spec.text}') || continue
  actual=$(kubectl get configmap door -o jsonpath='{.data.text}' --ignore-not-found)
  if [ "$desired" != "$actual" ]; then
    echo "desired: $desired, actual: ${actual:-nothing}"
    kubectl create cm door --from-literal=text="$desired" --dry-run=client -o yaml | kubectl apply -f -
  fi &&
  kubectl patch sign door --subresource=status --type=merge -p "status: {shown: '$desired'}" >/dev/null
done
SH

until kubectl get signs; do sleep 0.2; done
kubectl create deployment web --image=nginx --replicas=2
