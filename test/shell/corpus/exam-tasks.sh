### the etcd flags of a manifest
cat > etcd.yaml <<X
apiVersion: v1
kind: Pod
spec:
  containers:
  - command:
    - etcd
    - --cert-file=/etc/kubernetes/pki/etcd/server.crt
    - --data-dir=/var/lib/etcd
    - --key-file=/etc/kubernetes/pki/etcd/server.key
    - --listen-client-urls=https://127.0.0.1:2379,https://192.168.1.10:2379
    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
X
grep -E 'cert-file|key-file|trusted-ca' etcd.yaml | sed 's/^ *- //'
cert=$(awk -F= '/--cert-file/ {print $2}' etcd.yaml)
key=$(grep -oP '(?<=--key-file=).*' etcd.yaml)
ca=$(sed -n 's/.*--trusted-ca-file=//p' etcd.yaml)
echo "etcdctl --cacert=$ca --cert=$cert --key=$key snapshot save /opt/backup.db"
### the data directory of the manifest changed
cat > etcd.yaml <<X
    - --data-dir=/var/lib/etcd
    volumeMounts:
    - mountPath: /var/lib/etcd
      name: etcd-data
  volumes:
  - hostPath:
      path: /var/lib/etcd
      type: DirectoryOrCreate
    name: etcd-data
X
grep -c /var/lib/etcd etcd.yaml
sed -i '/hostPath:/,/type:/ s#path: /var/lib/etcd#path: /var/lib/etcd-from-backup#' etcd.yaml
diff <(grep -n backup etcd.yaml) - <<X
7:      path: /var/lib/etcd-from-backup
X
echo "code $?"
### pods in a listing that are not running
cat > pods <<X
NAMESPACE     NAME         READY   STATUS             RESTARTS   AGE
default       web-1        1/1     Running            0          5d
default       web-2        0/1     CrashLoopBackOff   12         5d
kube-system   etcd-m1      1/1     Running            3          9d
X
awk 'NR > 1 && $4 != "Running" {print $1 "/" $2}' pods
awk 'NR > 1 {n[$1]++} END {for (k in n) print k, n[k]}' pods | sort
sort -k5,5nr pods | head -n 1 | awk '{print $2 " restarted " $5 " times"}'
### names written to a file, sorted
cat <<X | tail -n +2 | awk '{print $1}' | sort > nodes.txt
NAME   STATUS
node02 Ready
node01 Ready
X
cat nodes.txt
### nodes that are ready and have no taint
cat > nodes.json <<X
{"items":[
 {"metadata":{"name":"n1"},"spec":{"taints":[{"effect":"NoSchedule"}]},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
 {"metadata":{"name":"n2"},"spec":{},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
 {"metadata":{"name":"n3"},"spec":{},"status":{"conditions":[{"type":"Ready","status":"Unknown"}]}}]}
X
jq '[.items[] | select(.spec.taints | not) | select(any(.status.conditions[]; .type == "Ready" and .status == "True"))] | length' nodes.json > ready.txt
cat ready.txt
### a static pod written by a loop
mkdir -p manifests
for n in 1 2; do
cat > "manifests/web-$n.yaml" <<X
apiVersion: v1
kind: Pod
metadata:
  name: web-$n
  labels: {app: web, number: "$n"}
X
done
grep -h 'name:' manifests/*.yaml; ls manifests | wc -l
### a secret decoded and one encoded
cat > secret.yaml <<X
data:
  password: czNjcjN0
  user: YWRtaW4=
X
awk '/password:/ {print $2}' secret.yaml | base64 -d; echo
grep user: secret.yaml | cut -d: -f2 | tr -d ' ' | base64 --decode; echo
echo -n 'new-pass' | base64
### an answer file in a given format
mkdir -p opt/course/1
cat > opt/course/1/contexts.sh <<'X'
awk '/^- name:/ {print $3}' config
X
printf -- '- name: admin\n- name: dev\n' > config
sh opt/course/1/contexts.sh | tee opt/course/1/contexts
### a sort order by age and by uid
cat > events <<X
3m pod-c created
1h pod-a killed
10s pod-b started
X
while read -r age rest; do
  n=${age%[smh]}
  case $age in *h) n=$((n * 3600)) ;; *m) n=$((n * 60)) ;; esac
  echo "$n $rest"
done < events | sort -n | cut -d' ' -f2-
### find what uses a port
cat <<X | awk '$4 ~ /:2379$/ {split($6, p, ","); print p[2]}'
State  Recv-Q Send-Q Local          Peer      Process
LISTEN 0      128    127.0.0.1:2379 0.0.0.0:* users:(("etcd",pid=812,fd=7))
LISTEN 0      128    127.0.0.1:2380 0.0.0.0:* users:(("etcd",pid=812,fd=6))
X
### certificate expiry from a listing
cat <<X | awk 'NR > 1 && $7 ~ /d$/ && $7 + 0 < 30 {print $1 ": " $7}'
CERTIFICATE EXPIRES x x x UTC RESIDUAL
apiserver Jan 31, 2026 10:00 UTC 29d
etcd-server Dec 31, 2026 10:00 UTC 364d
X
### a kubeconfig's server
cat > config <<X
clusters:
- cluster:
    server: https://10.0.0.1:6443
  name: kubernetes
current-context: admin@kubernetes
X
sed -n 's/^ *server: //p' config
awk '/^current-context/ {print $2}' config | cut -d@ -f1
sed -i 's/10\.0\.0\.1/10.0.0.9/' config; grep -c 10.0.0.9 config
### the whole task: save, break, restore, compare
#!/bin/bash
set -e
export ETCDCTL_API=3
mkdir bin db
cat > bin/etcdctl <<'TOOL'
#!/bin/bash
# a small stand-in that keeps keys as files
case "$1 $2" in
  "snapshot save") tar -C db -cf "$3" . && echo "Snapshot saved at $3" ;;
  "snapshot restore")
    dir=${4#--data-dir=}
    [ -e "$dir" ] && { echo "Error: data-dir \"$dir\" not empty or could not be read" >&2; exit 1; }
    mkdir -p "$dir" && tar -C "$dir" -xf "$3"
    ;;
  put*) printf '%s' "$3" > "db/$2" && echo OK ;;
  get*) printf '%s\n%s\n' "$2" "$(cat "db/$2")" ;;
esac
TOOL
chmod +x bin/etcdctl
PATH=$PWD/bin:$PATH

etcdctl put color blue
etcdctl snapshot save backup.tar
etcdctl put color red
etcdctl get color | tail -n 1
etcdctl snapshot restore backup.tar --data-dir=db || echo "code $?"
etcdctl snapshot restore backup.tar --data-dir=restored
cat restored/color; echo
### members joined to an initial cluster
members=(m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3)
cluster=
for m in "${members[@]}"; do cluster+="${cluster:+,}${m%%=*}=https://${m#*=}:2380"; done
echo "--initial-cluster=$cluster"
### extracting this host's address
cat <<X | awk '/inet / && $2 !~ /^127/ {sub("/.*", "", $2); print $2; exit}'
1: lo: <LOOPBACK,UP>
    inet 127.0.0.1/8 scope host lo
2: eth0: <BROADCAST,UP>
    inet 192.168.1.10/24 scope global eth0
X
### a jsonpath's result split to lines
echo 'nginx:1.25 etcd:3.5 busybox' | tr -s '[[:space:]]' '\n' | sort | while read -r i; do echo "${i%%:*} ${i#*:}"; done
### a version compared
newer() { [ "$1" != "$2" ] && [ "$(printf '%s\n%s\n' "$1" "$2" | sort -V | tail -n 1)" = "$1" ]; }
newer 3.5.10 3.5.9 && echo "3.5.10 is newer"
newer 3.4.0 3.5.0 || echo "3.4.0 is older"
### a command of a crontab run by hand
printf '*/5 * * * * root echo "from cron" > cron.out\n' > job
line=$(cut -d' ' -f7- job)
sh -c "$line"; cat cron.out
