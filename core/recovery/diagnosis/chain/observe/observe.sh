#!/bin/sh
# Prints what `quorum-lab diagnose` needs to know about this host. Run it as root. It writes no file, and connects only to
# the addresses in the host's manifests, kubeconfigs and load balancer settings. With the argument "offline", it connects
# to no address. It judges nothing.
#
# Paths and addresses with spaces are not supported, so lists are split at white space.
# shellcheck disable=SC2046,SC2086,SC2013,SC2012

PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL=C SYSTEMD_COLORS=0
LIMIT_S=5
K8S=/etc/kubernetes
HAPROXY=/etc/haproxy/haproxy.cfg
COMPONENTS='etcd kube-apiserver kube-controller-manager kube-scheduler'
UNITS="containerd crio docker cri-docker kubelet $COMPONENTS haproxy keepalived k3s k3s-agent rke2-server rke2-agent k0scontroller k0sworker"

# section TITLE COMMAND...: the title, the command's output, and its exit code.
section() {
  printf '@ %s\n' "$1"
  shift
  {
    "$@" 2>&1
    printf '\n%s\n' "$?"
  } | sed 's/^/|/'
}

# Runs the command of each line of its input at the same time, and prints their outputs in order.
together() {
  read -r job || return 0
  together | {
    set -f
    output=$($job </dev/null)
    [ -z "$output" ] || printf '%s\n' "$output"
    cat
  }
}

# All output passes through this filter.
hide_secrets() {
  sed -E \
    -e '/-----BEGIN [A-Z ]*PRIVATE KEY-----.?$/,/-----END |^\|[0-9]{1,3}$/{' -e '/^\|[0-9]{1,3}$/!s/.*/|hidden/' -e '}' \
    -e 's/(-----BEGIN [A-Z ]*PRIVATE KEY|Env:\[\]).*/hidden/' \
    -e 's/^(\| *(- )?"?value"?: ).*/\1hidden/' \
    -e 's/^(\|[^"]*(auth_pass|stats +auth|[- ]password|Authorization:?)[[:blank:]]+).*/\1hidden/' \
    -e "s/((token|password|passwd|secret|key-data|(access|api|secret).?key|[\" ]auth|authorization)[\\\\\"']* *[=:] +|(token|password|passwd|secret|(access|api|secret).?key|\"auth)[\\\\\"']*[=:])(\\\\?\"[^\"]*\"|'[^']*'|[^ \"']+)/\\1hidden/gI" \
    -e 's/(--[a-z0-9-]*(token|secret|-key) +)[^ /][^ ]*/\1hidden/g' \
    -e 's|(://)[^ /"]*:[^ "]*@|\1hidden@|g' \
    -e 's/eyJ[A-Za-z0-9_.-]{16,}|\b[a-z0-9]{6}\.[a-z0-9]{16}\b|K10[0-9a-f]{8}[^ "]*/hidden/g'
}

existing() { for path; do [ ! -f "$path" ] || echo "$path"; done; }
uncommented() { cat /dev/null "$@" 2>/dev/null | tr -d '\r' | grep -v '^[[:blank:]]*#'; }
paths_in() { grep -oE '(^|[=" ,:(])/[A-Za-z0-9_.@+-][A-Za-z0-9_./@+-]*' | sed 's|^[^/]||'; }

# values NAME: the values of a setting in $text, as a flag, a variable of etcd or a key of YAML.
values() {
  variable=ETCD_$(echo "$1" | tr 'a-z-' 'A-Z_')
  printf '%s\n' "$text" | sed -nE "s/.*(--$1[= ]+|$variable=|^ *$1: +)[\"']?([^\"' ]+).*/\\2/p" | grep -v '[$%]'
}

# value NAME [DEFAULT]
value() {
  found=$(values "$1" | tail -n 1)
  echo "${found:-${2:-}}"
}

unit_state() {
  systemctl show "$1" -p LoadState,ActiveState,SubState,UnitFileState,Result,ExecMainStatus,ExecMainPID,NeedDaemonReload,FragmentPath,DropInPaths,EnvironmentFiles
}

# The files of a unit, and the configuration file that they name.
files_of_unit() {
  set -- $(existing $(unit_state "$1" 2>/dev/null | paths_in))
  echo "$@"
  existing $(uncommented "$@" | grep -oE '(--config(-file)?[= ]|ETCD_CONFIG_FILE=)"?/[^" ]+' | paths_in)
}

# The manifest of a component, or else the files of its unit.
files_of() {
  { existing "$pod_path/$1.yaml" "$K8S/manifests/$1.yaml" && grep -lsE "^ *name: $1\$" /dev/null $manifests; } |
    head -n 1 | grep . || files_of_unit "$1"
}

# People keep passwords in comments, and in any of HAProxy's many directives. Each line stays, because errors count lines.
settings_in() {
  case $1 in
    *haproxy*.cfg)
      sed -E -e 's/#.*//' -e 's|^([[:blank:]]*http-check +send).* (uri +/[^ ]*).*|\1 \2|' -e '/^[[:blank:]]*http-check send uri /b' \
        -e '/^[[:blank:]]*(global|defaults|frontend|backend|listen|bind|mode|default.backend|(default-)?server|balance|timeout|option|http-check +(expect|connect))([[:blank:]]|.?$)/!s/^([[:blank:]]*[^[:blank:]]+)[[:blank:]].*/\1 hidden/' "$1"
      ;;
    *) sed -E -e 's/^([[:blank:]]*[#!]).*/\1/' -e "s/[[:blank:]]#[^\"']*\$//" "$1" ;;
  esac
}

show_file() {
  section "file $1" settings_in "$1"
  key=$(sed -nE 's/^ *client-key-data: *"?([^" ]+).*/\1/p' "$1" 2>/dev/null | head -n 1)
  [ -z "$key" ] || section "public-key $1" embedded_public_key
}

embedded_public_key() { printf '%s\n' "$key" | base64 -d | public_key -inform PEM; }
public_key() { openssl pkey -pubout -passin pass:none "$@" 2>/dev/null; }

show_pem() {
  section "pem $1" sed -nE '/-----BEGIN (CERTIFICATE|(RSA )?PUBLIC KEY)-----/,/-----END /p' "$1"
  ! grep -qs 'PRIVATE KEY-----' "$1" || section "public-key $1" public_key -in "$1"
}

show_paths() {
  stat -L -c '%n|%F|%s|%Y|%a' "$@" 2>/dev/null
  for path; do [ -e "$path" ] || echo "$path|missing"; done
}

# A crashing kubelet repeats hundreds of lines, so only the last line of each kind is kept.
last_of_each_kind() {
  awk '{ kind = $0; gsub(/[0-9]+/, "", kind); last[kind] = NR; kinds[NR] = kind; lines[NR] = $0 }
    END { for (n = 1; n <= NR; n++) if (last[kinds[n]] == n) print lines[n] }'
}

journal_of() { timeout $LIMIT_S journalctl -q --no-pager -o short-iso "$@" | cut -c 1-2000; }
short_journal_of() { journal_of -n 3000 -u "$1" | last_of_each_kind | tail -n 400; }
kernel_errors() { journal_of -k -n 2000 | grep -E 'Out of memory|out of memory|I/O error|-fs error|read-only' | tail -n 10; }
end_of() { tail -n 1000 "$1" | cut -c 1-2000; }
dead_routes() { ip route | grep -E '^(blackhole|unreachable|prohibit) '; }
firewall() { iptables -S | grep -E 'DROP|REJECT|ACCEPT' | grep -vE 'KUBE-|cali-|CILIUM' | head -n 200; }

show_journal() {
  case $1 in
    kubelet | containerd | crio | docker) section "journal $1" short_journal_of "$1" ;;
    haproxy | keepalived) section "journal $1" journal_of -n 100 -u "$1" ;;
    *) section "journal $1" journal_of -n 2000 -u "$1" ;;
  esac
}

show_log() { section "log $1" end_of "$1"; }

cri() { timeout $LIMIT_S crictl --runtime-endpoint "$socket" "$@"; }

# A container's whole description would have its variables.
container() {
  cri inspect "$1" | grep -E '^ {4,6}"(state|createdAt|startedAt|finishedAt|exitCode|reason|message|logPath|io.kubernetes.pod.name)":'
}

# The kubelet may have the wrong socket, so the usual sockets are tried too.
show_runtime() {
  for socket in $1 $([ ! -S /run/crio/crio.sock ] || echo unix:///run/crio/crio.sock) unix:///run/containerd/containerd.sock; do
    answer=$(section "runtime $socket" cri info -q)
    printf '%s\n' "$answer"
    [ "${answer##*|}" = 0 ] || continue
    section pods cri pods
    for name in $COMPONENTS haproxy keepalived kube-vip; do
      [ -z "$manifests" ] || echo show_containers "$name"
    done | together
    break
  done
}

show_containers() {
  for id in $(cri ps -a -q --name "^$1\$" 2>/dev/null | head -n 2); do section "container $1 $id" container "$id"; done
}

# request URL [CERTIFICATE KEY [CA [BODY]]], where "-" stands for none
request() {
  url=$1 certificate=${2:--} key=${3:--} ca=${4:--} body=${5:-}
  set -- -q -sS -i -g --noproxy '*' -m $LIMIT_S
  [ "$certificate" = - ] || set -- "$@" --cert "$certificate" --key "$key"
  if [ "$ca" = - ]; then set -- "$@" -k; else set -- "$@" --cacert "$ca"; fi
  [ -z "$body" ] || set -- "$@" -d "$body"
  case $url in
    http*/metrics) curl "$@" "$url" 2>&1 | grep -E '^(HTTP/|curl:|etcd_network_active_peers|etcd_server_has_leader)' ;;
    http*) curl "$@" "$url" ;;
  esac
}

# ask ROLE PROGRAM URL ...
ask() {
  title="$1 $2 $3"
  shift 2
  section "$title" request "$@"
}

# The URLs of the probes in $text, which is a manifest.
probe_urls() {
  printf '%s\n' "$text" | tr -d "\"'" | awk '
    { indent = match($0, /[^ -]/) }
    indent <= depth { depth = 0 }
    /httpGet:/ { depth = indent; count++ }
    depth { probe[count, $1] = $2 }
    /containerPort:/ { number = $NF }
    /name:/ && number { ports[$NF] = number; number = 0 }
    END {
      for (n = 1; n <= count; n++) {
        host = probe[n, "host:"]; port = probe[n, "port:"]
        if (host == "") host = "127.0.0.1"
        if (host ~ /:/) host = "[" host "]"
        if (port in ports) port = ports[port]
        if (port ~ /^[0-9]+$/) print (probe[n, "scheme:"] == "HTTPS" ? "https" : "http") "://" host ":" port probe[n, "path:"]
      }
    }' | sort -u
}

# The address at which the program in $text listens on this host.
local_address() {
  address=$(value bind-address 0.0.0.0)
  case $address in 0.0.0.0 | ::) address=$(value advertise-address 127.0.0.1) ;; esac
  case $address in *:*) address="[$address]" ;; esac
  echo "$address:$(value secure-port "$1")"
}

etcd_requests() {
  metrics=$(value listen-metrics-urls | sed 's/,.*//; s/0\.0\.0\.0/127.0.0.1/')
  client=$(value listen-client-urls http://127.0.0.1:2379 | sed 's/,.*//; s/0\.0\.0\.0/127.0.0.1/')
  # A server certificate need not be valid for clients, but a peer certificate must be.
  own="$(values cert-file | head -n 1) $(values key-file | head -n 1)"
  peer="$(value peer-cert-file "$(value cert-file)") $(value peer-key-file "$(value key-file)")"
  printf '%s\n' "$own" "$peer" | sed 's/^ $/- -/' | sort -u | while read -r pair; do
    echo ask health etcd "${metrics:-$client}/health" $pair
    echo ask metrics etcd "${metrics:-$client}/metrics" $pair
    echo ask members etcd "$client/v3/cluster/member/list" $pair - '{"linearizable":false}'
    # It counts the keys that begin with /registry/clusterrolebindings/kubeadm:, and reads no value.
    echo ask kubeadm-objects etcd "$client/v3/kv/range" $pair - \
      '{"key":"L3JlZ2lzdHJ5L2NsdXN0ZXJyb2xlYmluZGluZ3Mva3ViZWFkbTo=","range_end":"L3JlZ2lzdHJ5L2NsdXN0ZXJyb2xlYmluZGluZ3Mva3ViZWFkbTs=","count_only":true,"serializable":true}'
  done
}

component_requests() {
  for url in $(probe_urls); do echo ask probe "$1" "$url"; done
  case $1 in
    etcd) etcd_requests ;;
    kube-apiserver)
      echo ask health "$1" "https://$(local_address 6443)/readyz"
      for url in $(value etcd-servers | tr , ' '); do
        echo ask store "$1" "$url/health" "$(value etcd-certfile -)" "$(value etcd-keyfile -)" "$(value etcd-cafile -)"
      done
      ;;
    kube-controller-manager) echo ask health "$1" "https://$(local_address 10257)/healthz" ;;
    kube-scheduler) echo ask health "$1" "https://$(local_address 10259)/healthz" ;;
  esac
}

# kubectl would run the credential plugin that a kubeconfig names.
is_plain_kubeconfig() { [ -f "$1" ] && ! grep -qE '^[ -]*(exec|auth-provider):' "$1"; }
server_in() { sed -nE 's/^ *server: *"?([^" ]+).*/\1/p' "$1" 2>/dev/null | tr -d '\r' | head -n 1; }
host_in() { sed -E 's|^https?://\[?||; s|\]?(:[0-9]+)?(/.*)?$||'; }
resolve() { section "resolve $1" timeout $LIMIT_S getent hosts "$1"; }

kube() {
  kubeconfig=$1
  shift
  timeout $((LIMIT_S + 1)) kubectl --kubeconfig "$kubeconfig" --cache-dir /dev/null --request-timeout "${LIMIT_S}s" get "$@"
}

# Like section, but fails if the command fails.
checked() {
  answer=$(section "$@")
  printf '%s\n' "$answer"
  [ "${answer##*|}" = 0 ]
}

LEASES=/apis/coordination.k8s.io/v1/namespaces
LINE='{"\n"}{end}'

as_controller() { section "as $2" kube "$2" --raw "$LEASES/kube-system/leases/$1"; }

as_kubelet() {
  checked "as $1" kube "$1" --raw "$LEASES/kube-node-lease/leases/$2" || return 0
  section node kube "$1" node "$2" -o "jsonpath={range .status.conditions[*]}{.type}|{.status}|{.message}$LINE"
}

as_user() { checked "as $1" kube "$1" --raw /api/v1/namespaces/kube-system; }

as_admin() {
  as_user "$1" || return 0
  admin=$1
  printf 'show_objects %s\n' nodes pending-pods webhooks endpoints | together
}

# Only the named fields leave the host.
show_objects() {
  case $1 in
    nodes) set -- "$1" nodes '{.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|{.spec.taints[?(@.effect!="PreferNoSchedule")].key}|{.status.allocatable.cpu}|{.status.allocatable.memory}' ;;
    pending-pods) set -- "$1" 'pods -A --field-selector=status.phase=Pending,spec.nodeName=' '{.metadata.namespace}/{.metadata.name}|{.metadata.ownerReferences[0].kind}|{.spec.containers[*].resources.requests.cpu}|{.spec.containers[*].resources.requests.memory}|{.status.conditions[?(@.type=="PodScheduled")].message}' ;;
    webhooks) set -- "$1" validatingwebhookconfigurations,mutatingwebhookconfigurations '{.kind}|{.metadata.name}|{range .webhooks[*]}{.failurePolicy}:{.clientConfig.service.namespace}/{.clientConfig.service.name} {end}' ;;
    endpoints) set -- "$1" 'endpointslices -A' '{.metadata.namespace}/{.metadata.labels.kubernetes\.io/service-name}|{.endpoints[*].conditions.ready}' ;;
  esac
  section "$1" kube "$admin" $2 -o "jsonpath={range .items[*]}$3$LINE"
}

# The server sends a table of names. It must decrypt each Secret for that.
list_secrets() { kube "$@" secrets -A --no-headers >/dev/null; }

# Asks one API server as a client of the endpoint would.
as_client_of() {
  address=$1
  set -- "$2" --server "https://$address" --tls-server-name "$(server_in "$2" | host_in)"
  checked "server $address" kube "$@" --raw /readyz || return 0
  [ "$address" != "$own_server" ] || section "to-kubelet $address" kube "$@" --raw "/api/v1/nodes/$node_name/proxy/healthz"
  section "token-keys $address" kube "$@" --raw /openid/v1/jwks
  section "secrets $address" list_secrets "$@"
}

requests() {
  for name in $COMPONENTS; do
    text=$(uncommented $(files_of "$name"))
    [ -n "$text" ] || continue
    component_requests "$name"
    case $name in
      kube-apiserver) ;;
      kube-*) ! is_plain_kubeconfig "$(value kubeconfig)" || echo as_controller "$name" "$(value kubeconfig)" ;;
    esac
  done
  text=$kubelet_text
  if [ -n "$text" ]; then
    [ "$(value healthzPort)" = 0 ] || echo ask health kubelet "http://127.0.0.1:$(value healthzPort 10248)/healthz"
    ! is_plain_kubeconfig "$(value kubeconfig)" || echo as_kubelet "$(value kubeconfig)" "$node_name"
  fi
  # kubectl reports a name server that refuses connections as an API server that refuses them.
  for name in $(for file in $files; do server_in "$file"; done | host_in | grep '^[A-Za-z][^:]*$' | sort -u); do echo resolve "$name"; done
  backends=$(uncommented $HAPROXY | awk '$1 == "server" { print $3 }' | sort -u | head -n 12)
  checks=$(uncommented $HAPROXY | grep -E 'httpchk|http-check +send' | paths_in | head -n 2)
  for address in $backends; do
    for path in $(printf '%s\n' /readyz $checks | sort -u); do echo ask backend "$address" "https://$address$path"; done
  done
  is_plain_kubeconfig $K8S/admin.conf || return 0
  echo as_admin $K8S/admin.conf
  for address in $(printf '%s\n' $own_server $backends | sort -u); do echo as_client_of "$address" $K8S/admin.conf; done
  for file in $own_kubeconfig; do echo as_user "$file"; done
}

# Root's kubeconfig can be for any cluster. It counts only if it has the server or the CA of this cluster.
find_own_kubeconfig() {
  is_plain_kubeconfig /root/.kube/config && [ "$(grep -c 'server:' /root/.kube/config)" = 1 ] || return 0
  for line in $(awk '/server:|certificate-authority-data:/ { print $2 }' $K8S/admin.conf 2>/dev/null); do
    ! grep -qF -- "$line" /root/.kube/config || echo /root/.kube/config
  done | sort -u
}

observations() {
  for file in $files; do echo show_file "$file"; done
  # Bundles of public CAs are large, and no certificate of a cluster is checked against them.
  for file in $(grep -lsE -- '-----BEGIN ' /dev/null $(find -L $(existing $named) /dev/null -type f -size -64k)); do echo show_pem "$file"; done
}

programs() {
  for unit in $units; do echo show_journal "$unit"; done
  for name in $COMPONENTS haproxy keepalived kube-vip; do
    for file in $(ls -t /var/log/pods/kube-system_"$name"-*/"$name"/*.log 2>/dev/null | head -n 2); do echo show_log "$file"; done
  done
  for file in $(existing /var/lib/rancher/*/agent/containerd/containerd.log /var/lib/rancher/rke2/agent/logs/kubelet.log); do
    echo show_log "$file"
  done
  echo section kernel kernel_errors
  echo section firewall firewall
  echo section listeners ss -Hltnp
  text=$kubelet_text
  [ -z "$text" ] || echo show_runtime "$(value container-runtime-endpoint "$(value containerRuntimeEndpoint)")"
  [ "$1" = offline ] || requests
}

main() {
  echo "Quorum Lab host observations, format 1"
  section time date +%s
  section hostname uname -n
  section user id -u
  section mode echo "$1"
  section addresses ip -o address
  section interfaces ip -o link
  section dead-routes dead_routes
  section cpus nproc
  section memory cat /proc/meminfo
  section swap cat /proc/swaps
  section mounts grep -v -e /pods/ -e /run/ -e '/docker/' /proc/mounts

  units='' files=''
  for unit in $UNITS; do
    unit_state "$unit" 2>/dev/null | grep -qE '^LoadState=(loaded|masked|error|bad)' || continue
    section "unit $unit" unit_state "$unit"
    units="$units $unit"
    # The settings of the distributions have their tokens, and no link is judged by them.
    case $unit in k3s* | rke2* | k0s* | docker) ;; *) files="$files $(files_of_unit "$unit")" ;; esac
  done
  kubelet_text=$(uncommented $(files_of_unit kubelet))
  text=$kubelet_text
  pod_path=$(value pod-manifest-path "$(value staticPodPath $K8S/manifests)")
  entries=$(existing "$pod_path"/* $K8S/manifests/* | sort -u)
  # Any other file in that directory is none of our business, and may have secrets.
  manifests=$(grep -lsIE 'kube-(apiserver|controller-manager|scheduler|vip)|name"?: "?(etcd|haproxy|keepalived)|--data-dir' /dev/null $entries)
  [ -z "$manifests" ] || manifests=$(grep -LE 'kind"?: *"?(Secret|EncryptionConfiguration)' $manifests)
  own_kubeconfig=$(find_own_kubeconfig)
  files="$files $manifests $own_kubeconfig $(existing $K8S/admin.conf /etc/containerd/config.toml $HAPROXY /etc/keepalived/keepalived.conf)"
  files="$files $(existing $(uncommented $files | grep -oE -- '-kubeconfig[= ]/[^" ]+' | grep -v bootstrap | paths_in))"
  files=$(printf '%s\n' $files | sort -u)
  node_name=$(value hostname-override "$(uname -n)" | tr '[:upper:]' '[:lower:]')
  text=$(uncommented $(files_of kube-apiserver))
  own_server=${text:+$(local_address 6443)}
  named=$(uncommented $files | paths_in | grep -vE '^/(proc|sys|dev)/' | sort -u)
  named=$(printf '%s\n' $named $(existing $K8S/pki/* $K8S/pki/etcd/*) /var/lib/kubelet/pki/kubelet-client-current.pem | sort -u)
  section manifests printf '%s\n' $entries
  section paths show_paths $files $named $entries $K8S/manifests $K8S/static-pod-resources /var/lib/etcd/member /var/snap/microk8s \
    /etc/resolv.conf $(echo "$named" | grep etcd | grep -v "^$K8S" | sed 's|$|/member|') \
    $(existing /usr/*bin/runc /usr/local/*bin/runc /etc/cni/net.d/* /var/lib/kubelet/pki/* $K8S/*.yaml* $K8S/*/*.yaml /root/*.yaml* /tmp/*.yaml)
  section digests sha256sum /dev/null $(existing $(uncommented $files | grep -oE -- '--encryption-provider-config[= ]/[^" ]+' | paths_in))
  disks=$(for path in / /var/log /var/lib/etcd /var/lib/kubelet /var/lib/containerd /var/lib/rancher $(echo "$named" | grep etcd); do
    [ ! -d "$path" ] || echo "$path"
  done)
  section blocks timeout $LIMIT_S df -Pk $disks
  section inodes timeout $LIMIT_S df -Pi $disks
  { programs "$1" && observations; } | together
  section end date +%s
}

main "${1:-}" </dev/null 2>/dev/null | hide_secrets
