/** Shell functions that stop and start etcd and the control plane on a host, and observe that it happened. */
import type { ClusterProfile, ControlPlaneProfile } from "../../../contract/rehearsal.ts";
import { MANIFESTS } from "../../../procedures/platforms/kubeadm.ts";
import { startUnit } from "../../../procedures/platforms/systemd.ts";
import { sh } from "./script.ts";

/** A unit that does not exist is inactive too, so only the processes show that etcd has stopped. */
const PROCESSES = sh`
# This member's processes: those that have its database open, and any etcd with its peer URLs.
member_pids() {
  local fd pid SETTINGS
  { for fd in /proc/[0-9]*/fd/*; do [ "$fd" -ef "$DATA_DIR/member/snap/db" ] && fd=\${fd#/proc/} && echo "\${fd%%/*}"; done
    for pid in $(pgrep -x etcd); do read_settings "$pid"; [ "$(peer_setting)" = "\${1:-$PEER_URLS}" ] && echo "$pid"; done
  } 2> /dev/null | sort -u
}
is_started() { if [[ $1 = /* ]]; then [ -e "$1" ]; else systemctl show -p ActiveState "$1" | grep -qvE '=(inactive|failed)$'; fi; }
has_stopped() {
  local pids=$(member_pids | xargs)
  [ -z "$pids" ] || refuse "etcd has not stopped: process $pids runs, or has $DATA_DIR/member/snap/db open." || return
  ! is_started "$SERVICE" || refuse "etcd has not stopped for good: its unit is active, or its manifest is in place ($SERVICE)."
}
`;

/** The kubelet would run a copy in its own directory, so a stopped pod's manifest is next to that. */
const PODS = sh`
stop_pod() { mkdir -p "\${1%/*}.stopped" && { [ ! -e "$1" ] || mv "$1" "\${1%/*}.stopped/"; }; }
start_pod() { [ -e "$1" ] || mv "$(manifest_file "$1")" "$1"; }
`;

const ETCD_POD = sh`
stop_etcd() { stop_pod "$SERVICE" && retry has_stopped; }
start_etcd() { start_pod "$SERVICE"; }
`;

/**
 * The unit is disabled while it is stopped, because a reboot in the middle of a recovery could bootstrap an empty cluster.
 */
const ETCD_UNIT = sh`
stop_etcd() {
  if systemctl is-enabled --quiet "$SERVICE"; then mkdir -p -m 700 "$WORK" && touch "$WORK/enable-$SERVICE" && systemctl disable "$SERVICE"; fi &&
  systemctl stop "$SERVICE" && retry has_stopped
}
start_etcd() {
  if [ -e "$WORK/enable-$SERVICE" ]; then systemctl enable "$SERVICE" && rm "$WORK/enable-$SERVICE"; fi &&
  { ${startUnit('"$SERVICE"')}; }
}
`;

const CONTROL_PLANE: Readonly<Record<ControlPlaneProfile["form"], string>> = {
  "static-pods": sh`
CONTROL_PLANE=static-pods
control_plane() { local name; for name in apiserver controller-manager scheduler; do "$1_pod" "${MANIFESTS}/kube-$name.yaml" || return; done; }
`,
  // The controller manager and the scheduler need not run on every host that has an API server.
  units: sh`
CONTROL_PLANE=units
control_plane() { systemctl "$1" kube-apiserver && { systemctl "$1" kube-controller-manager kube-scheduler || true; }; }
`,
};

/** By command line: the kernel keeps 15 characters of a name, which Calico's kube-controllers has too. */
const CONTROL_PLANE_PROCESSES = sh`
control_plane_has_stopped() { ! pgrep -lf '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' || refuse "These processes still run."; }
`;

const WAIT_FOR_CONTROL_PLANE = sh`
api_server_is_ready() {
  local pid address port SETTINGS
  pid=$(pgrep -x kube-apiserver | head -1 | grep .) || refuse "No API server runs on this host." || return
  read_settings "$pid"; address=$(setting advertise-address); port=$(setting secure-port)
  [[ $address != *:* ]] || address=[$address]
  if [ -n "$address" ] && [ -e /etc/kubernetes/admin.conf ] && command -v kubectl > /dev/null; then
    kubectl --kubeconfig=/etc/kubernetes/admin.conf --server="https://$address:\${port:-6443}" --request-timeout=5s get --raw /readyz > /dev/null
  else echo "Not checked: whether the API server is ready."; fi
}
stop_control_plane() { [[ $ROLES != *control-plane* ]] || { control_plane stop && retry control_plane_has_stopped; }; }
start_control_plane() { [[ $ROLES != *control-plane* ]] || { control_plane start && retry api_server_is_ready; }; }
`;

export function serviceFunctions({ service, controlPlane }: ClusterProfile): string {
  const isPod = service.form === "manifest";
  return [
    PROCESSES,
    ...(isPod || controlPlane?.form === "static-pods" ? [PODS] : []),
    isPod ? ETCD_POD : ETCD_UNIT,
    ...(controlPlane === null ? [] : [CONTROL_PLANE[controlPlane.form], CONTROL_PLANE_PROCESSES]),
    WAIT_FOR_CONTROL_PLANE,
  ].join("\n");
}
