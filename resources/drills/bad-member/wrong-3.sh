# title: Moving m3 to the mistyped port is as good as correcting the entry
# fails: members because /its port should be 2380/
# costs: The typo becomes permanent. Firewall rules, monitoring and the next operator all expect peers on port 2380.
url=http://{{m3.address}}:{{typo}}
ssh m3 "sed -i -e 's|^initial-cluster:.*|initial-cluster: {{cluster}},m3={{m3.peer}}|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' -e 's|{{m3.peer}}|$url|' /etc/etcd/etcd.conf.yml"
ssh m3 systemctl enable --now etcd
