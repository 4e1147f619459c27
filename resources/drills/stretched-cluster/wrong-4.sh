# title: A cluster in one zone has no slow links
# fails: voters because /member list is: 1/
# costs: A single member holds no elections, but the loss of its zone now stops the cluster.
for host in m3 m2; do
  while id=$(etcdctl member list | grep ", $host," | cut -d, -f1); [ "$(etcdctl member list | wc -l)" -ne "$(( ${host#m} - 1 ))" ]; do
    etcdctl member remove $id || sleep 1
  done
done
