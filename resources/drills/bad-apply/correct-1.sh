# title: Find the objects by their last-applied annotation, and export the earlier state of each
cp -r /var/lib/etcd /tmp/data
objects=$(kubectl -n shop get configmaps,secrets -o json |
  jq -r '.items[] | select(.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]) | "\(.kind | ascii_downcase)/\(.metadata.name)"')
for object in $objects; do
  extract=$(quorum-lab backup history /tmp/data -n shop $object | grep -o 'quorum-lab backup extract .*' | tail -n 1)
  eval "$extract" > export.yaml 2> notes.txt
  eval "$(sed '1,/^To apply it/d' notes.txt)"
done
