/** `keepalived --config-test` on typical files and typical mistakes, beside the real program. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PLAIN_SHAPE } from "../../core/contract/labs/state.ts";
import { EmptyHosts } from "../kube/empty-hosts.ts";
import { hasRealKeepalived, RealKeepalived } from "./real-keepalived.ts";

const BASE = `global_defs {
  router_id LVS_DEVEL
  script_user root
  enable_script_security
}
vrrp_script check {
  script "/etc/keepalived/check"
  interval 3
  weight -2
  fall 10
  rise 2
}
vrrp_instance VI_1 {
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority 101
  advert_int 1
  authentication {
    auth_type PASS
    auth_pass 42
  }
  virtual_ipaddress {
    127.0.1.100
  }
  track_script {
    check
  }
}
`;
const SECOND = "interface eth0\nvirtual_ipaddress { 127.0.1.101 }\n}\n";

/** Replacements for a part of BASE. A leading `+` appends to that part instead. */
const EDITS: Readonly<Record<string, readonly string[]>> = {
  "router_id LVS_DEVEL": [
    "",
    "smtp_server 127.0.0.1",
    "notification_email {\na@b\n}",
    "rooter_id x",
    "unknown {\nx\n}",
  ],
  // Another existing user is left out: the real program's test then ends with SIGTERM.
  "script_user root": ["", "script_user absent"],
  enable_script_security: [""],
  'script "/etc/keepalived/check"': [
    "",
    "script /etc/keepalived/absent",
    "script /etc/keepalived/writable",
    "script /etc/keepalived/unexecutable",
    'script "pgrep haproxy"',
    'script "absent haproxy"',
  ],
  "interval 3": ["interval x", "interval 0", "timeout x"],
  "weight -2": ["weight -300", "weight 2 reverse", ""],
  "fall 10": ["fall 0"],
  "rise 2": ["rise x"],
  "vrrp_instance VI_1 {": ["vrrp_instance VI_1\n{", "vrrp_instance VI_1{", "vrrp_instance {"],
  "state BACKUP": [
    "state SLAVE",
    "state master",
    "state ${STATE}",
    "state MASTER\nnopreempt",
    "state MASTER\npreempt_delay 5",
  ],
  "interface eth0": ["", "interface ens3", "interface ${INTERFACE}"],
  "virtual_router_id 51": ["", "virtual_router_id 256", "virtual_router_id x"],
  "priority 101": [
    "priority 300",
    "priority 0",
    "priority 255",
    "priority",
    "priority 101;",
    "priorty 101",
    "priority ${PRIORITY}",
    "+ # a ! b",
  ],
  "advert_int 1": [
    "advert_int 0",
    "advert_int 1.5",
    "advert_int x",
    "preempt_delay x",
    "unicast_peer {\n127.0.1.2\n}",
    "unicast_peer {\nm2\n}",
    "unicast_src_ip x",
    "notify /absent",
    "garp_master_delay 1",
  ],
  "auth_type PASS": ["", "auth_type FOO"],
  "auth_pass 42": ["", "auth_pass 123456789"],
  "127.0.1.100": [
    "",
    "127.0.1.300",
    "vip.local",
    "${APISERVER_VIP}",
    "+/40",
    "+/24 dev eth0 label eth0:1",
    "+ dev ens3",
  ],
  "track_script {\n    check": ["track_script { absent", "+ weight x", "+ weight 5"],
  "  }\n}\n": [
    "}\n",
    "+}\n",
    `+vrrp_instance VI_1 {\nvirtual_router_id 52\n${SECOND}`,
    `+vrrp_instance VI_2 {\nvirtual_router_id 51\n${SECOND}`,
  ],
};

const cases = Object.entries(EDITS).flatMap(([part, edits]) =>
  edits.map((edit) => {
    const at = BASE.lastIndexOf(part);
    const text = BASE.slice(0, at) + edit.replace(/^\+/, () => part) + BASE.slice(at + part.length);
    return { title: `${JSON.stringify(part)} as ${JSON.stringify(edit)}`, text };
  }),
);

const SCRIPTS = `mkdir -p /etc/keepalived; cd /etc/keepalived
for name in check writable unexecutable; do printf '#!/bin/sh\\n' > $name; done
chmod 755 check; chmod 777 writable; chmod 644 unexecutable`;

/** The real program reads its file several times, and names it only from the second time on. */
const distinctLines = (output: string): string[] =>
  [...new Set(output.replace(/\(\S+: Line/g, "(Line").split("\n"))].filter((line) => !/^(lab: |$)/.test(line)).sort();

describe.skipIf(!hasRealKeepalived)("keepalived's configuration (apt-get install keepalived iptables)", () => {
  const hosts = new EmptyHosts();
  let real: RealKeepalived;
  beforeAll(async () => {
    await hosts.start({ ...PLAIN_SHAPE, voters: 0, spare: 1 });
    real = await RealKeepalived.start();
    await Promise.all([hosts.typed(SCRIPTS), real.on("m1", SCRIPTS)]);
  });
  afterAll(() => {
    real.close();
    return hosts.close();
  });

  it.for([{ title: "a valid file", text: BASE }, { title: "CRLF", text: BASE.replaceAll("\n", "\r\n") }, ...cases])(
    "gets the same errors and exit code: $title",
    async ({ text }) => {
      const script = `echo ${btoa(text)} | base64 -d > /etc/keepalived/keepalived.conf; keepalived -t 2>&1; echo exit $?`;
      expect(distinctLines(await hosts.typed(script))).toEqual(distinctLines(await real.on("m1", script)));
    },
  );
});
