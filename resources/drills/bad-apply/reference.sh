# Copy the data directory first, before etcd deletes older WAL files. etcd can keep running.
cp -a /var/lib/etcd /root/etcd-copy
# List the changes in `shop`. Two came from `kubectl-client-side-apply` instead of `pipeline`: the bad apply also overwrote the Secret `{{secret}}-login`.
quorum-lab backup history /root/etcd-copy -n shop
# The diffs of the ConfigMap confirm it: that change introduced the staging database.
quorum-lab backup history /root/etcd-copy -n shop configmap {{app}}-settings
# Take the revisions of the two changes. You can also read them from the list.
changes=$(quorum-lab backup history /root/etcd-copy -n shop --json |
  jq -r '.entries[] | select(.manager == "kubectl-client-side-apply") | "--change \(.revision)"')
# Plan the undo of only these changes. The plan shows each field that goes back, and nothing changes yet.
quorum-lab backup undo /root/etcd-copy $changes -o undo.sh
# Let the API server try each step. A step would fail if a value that it replaces had changed since the copy.
sh undo.sh --dry-run
# Revert the fields, and give them back to the pipeline. These are ordinary new writes, so nothing else goes back.
sh undo.sh
# The copy and the script contain Secrets in plain text.
rm -r /root/etcd-copy undo.sh
