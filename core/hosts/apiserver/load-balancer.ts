/**
 * The load balancers that a lab sets up in front of its API servers: HAProxy on the first worker, or HAProxy and
 * keepalived on every control-plane node. Pure.
 */
import type { Address } from "../../base/platform/address-book.ts";
import { subnetOf } from "../../programs/host-router.ts";
import { APISERVER_PORT } from "../addresses.ts";

export const HAPROXY_CONFIG = "/etc/haproxy/haproxy.cfg";
/** As in kubeadm's guide. On a control-plane node, the API server has 6443. */
const VIRTUAL_PORT = 8443;

/** By name, because a host keeps its name when the lab gets new addresses, and its address book maps the port. */
export const endpointOn = (host: string): Address => ({ host, port: APISERVER_PORT });

/** @param address that of any host. The virtual IP stays the same when the lab gets new addresses. */
export const virtualEndpoint = (address: string): Address => ({ host: `${subnetOf(address)}.100`, port: VIRTUAL_PORT });

export const endpointText = ({ host, port }: Address): string => `${host}:${port}`;

/** The check's timeout is long, so that a busy computer does not take healthy API servers out of the rotation. */
export function haproxyConfig({ port }: Address, controlPlanes: readonly string[]): string {
  return `global
    log /dev/log local0

defaults
    log global
    mode tcp
    timeout connect 5s
    timeout check 10s

frontend kubernetes
    bind *:${port}
    default_backend apiservers

backend apiservers
    balance roundrobin
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 2s${port === VIRTUAL_PORT ? " downinter 500ms" : ""} rise 1
${controlPlanes.map((host) => `    server ${host} ${endpointText(endpointOn(host))}\n`).join("")}`;
}

/** @param rank 0 for the host that has the address whenever it can */
export function keepalivedConfig({ host: address }: Address, rank: number): string {
  return `global_defs {
    script_user root
    enable_script_security
}

vrrp_script haproxy_runs {
    script "/usr/bin/killall -0 haproxy"
    interval 2
}

vrrp_instance kubernetes {
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority ${200 - 20 * rank}
    virtual_ipaddress {
        ${address}
    }
    track_script {
        haproxy_runs
    }
}
`;
}
