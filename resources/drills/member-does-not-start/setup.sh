drill lead m1
drill retry etcdctl --endpoints={{{{victim}}.client}} put /app/state before-maintenance > /dev/null
drill writes 10
id=$(drill retry etcdctl member list | grep ', {{victim}},' | cut -d, -f1)
ssh {{victim}} systemctl stop etcd
{{if cause: wal}}
drill damage {{victim}} $(ssh {{victim}} 'ls /var/lib/etcd/member/wal/*.wal') before-maintenance
{{end if}}
{{if cause: removed, not-added}}
# refused until the members have been connected for five seconds
until etcdctl member remove $id > /dev/null 2>&1; do sleep 1; done
{{end if}}
{{if cause: wiped, not-added}}
ssh {{victim}} rm -r /var/lib/etcd/member
{{end if}}
{{if cause: not-added}}
ssh {{victim}} "sed -i 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
{{end if}}
{{if cause: address}}
drill retry etcdctl member update $id --peer-urls={{m4.peer}} > /dev/null
ssh {{victim}} "sed -i 's|//{{{{victim}}.address}}:|//{{m4.address}}:|g' /etc/etcd/etcd.conf.yml"
{{end if}}
{{if cause: owner}}
ssh {{victim}} chown -R root:root /var/lib/etcd
{{end if}}
drill writes 5
ssh {{victim}} systemctl start etcd 2> /dev/null || true
until ssh {{victim}} systemctl is-failed -q etcd; do sleep 0.1; done
