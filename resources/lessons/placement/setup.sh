# Functions for the steps' hidden scripts, which run on m1 or m3.
cat > /etc/lesson.sh <<'FUNCTIONS'
# Waits until every member serves a linearizable read.
serving() {
  until etcdctl endpoint health --cluster; do sleep 0.2; done
}

# The table "What does this survive?" would count a zone without power as lost in every row.
recover() {
  fault heal
  serving
}

# lead HOST: makes it the leader, once every member answers
lead() {
  until members=$(etcdctl member list) && etcdctl move-leader "$(echo "$members" | grep ", $1, " | cut -d, -f1)" \
    --endpoints="$(echo "$members" | cut -d, -f5 | tr -d ' ' | paste -sd,)"; do sleep 0.2; done
}

# add HOST PEER-URL: etcd refuses a new member until the others have been connected for five seconds
add() {
  until etcdctl member list | grep -q "$2"; do etcdctl member add "$1" --peer-urls="$2" || sleep 0.5; done
  cluster=$(echo '{{all-cluster}}' | cut -d, -f"1-${1#m}")
  ssh "$1" "sed -i -e 's#^initial-cluster:.*#initial-cluster: $cluster#' \
    -e 's#^initial-cluster-state:.*#initial-cluster-state: existing#' /etc/etcd/etcd.conf.yml"
  ssh "$1" 'systemctl stop etcd; rm -rf /var/lib/etcd/member; systemctl enable --now etcd'
}

# distance MS: the latency between site3 and each data center, in each direction
distance() {
  fault zone site3 delay dc1 "$1"
  fault zone site3 delay dc2 "$1"
}
FUNCTIONS
scp /etc/lesson.sh m3:/etc/lesson.sh

# Only two steps need Kubernetes, and only these two API servers.
ssh m4 "sed -i 's#--etcd-servers=[^ ]*#--etcd-servers={{endpoints}}#' /etc/systemd/system/kube-apiserver.service"
for host in m2 m4; do
  ssh $host 'systemctl daemon-reload; systemctl start kube-apiserver'
  until ssh $host kubectl get namespace default; do sleep 0.2; done
done
