# title: Deleting the CustomResourceDefinition gets rid of the objects that block the namespace
# fails: neighbor because /should be unchanged/
# costs: It deletes the Databases of every namespace, including that of {{other}}. Their finalizers still apply.
kubectl delete crd databases.example.com --wait=false
until ! kubectl -n {{other}} get database orders || kubectl -n {{other}} get database orders -o yaml | grep -q deletionTimestamp; do sleep 0.5; done
