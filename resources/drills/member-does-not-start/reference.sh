# m1 and {{other}} are healthy. They have a quorum, and therefore every acknowledged write.
etcdctl --endpoints={{m1.client}},{{{{other}}.client}} endpoint health
# The log of the last start shows the cause.
ssh {{victim}} 'journalctl -u etcd | quorum-lab diagnose -'
{{if cause: wal, wiped}}
# {{victim}} is still in the member list, but it no longer has the Raft log that it acknowledged. Its ID is in the first column.
id=$(etcdctl member list | grep ', {{victim}},' | cut -d, -f1)
# Remove it, because it must not keep that ID. The loop retries while etcd reports `unhealthy cluster`.
until etcdctl member remove $id; do sleep 1; done
{{end if}}
{{if cause: removed, not-added}}
# The member list has only m1 and {{other}}, so there is nothing to remove.
etcdctl member list -w table
{{end if}}
{{if cause: wal, wiped, removed}}
# A new member needs an empty data directory. Move only its content, so that the directory keeps its owner and mode.
ssh {{victim}} mv /var/lib/etcd/member /root/member.old
# With `existing`, a member without data joins the running cluster instead of bootstrapping one.
ssh {{victim}} "sed -i 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
{{end if}}
{{if cause: wal, wiped, removed, not-added}}
# Add the host, which gives it a new ID. The `initial-cluster` that this prints is already in its configuration.
until etcdctl member add {{victim}} --peer-urls={{{{victim}}.peer}}; do sleep 1; done
{{end if}}
{{if cause: address}}
# etcd tries to listen on {{m4.address}}, but the host has {{{{victim}}.address}}.
ssh {{victim}} 'hostname -i; grep urls /etc/etcd/etcd.conf.yml'
# The member list has the old address too. The member's ID is in the first column.
id=$(etcdctl member list | grep ', {{victim}},' | cut -d, -f1)
# Update it there, because the others take the peer URL from the member list, not from any flag.
until etcdctl member update $id --peer-urls={{{{victim}}.peer}}; do sleep 1; done
# Replace the address in every URL of the configuration.
ssh {{victim}} "sed -i 's|//{{m4.address}}:|//{{{{victim}}.address}}:|g' /etc/etcd/etcd.conf.yml"
{{end if}}
{{if cause: owner}}
# The service runs as `etcd`, but only root can open the directory.
ssh {{victim}} 'systemctl cat etcd | grep User; ls -ld /var/lib/etcd'
# Give the directory and everything in it back to that user.
ssh {{victim}} chown -R etcd:etcd /var/lib/etcd
{{end if}}
# Start the member, and wait until all three are healthy.
ssh {{victim}} systemctl start etcd
until etcdctl endpoint health --cluster; do sleep 0.5; done
