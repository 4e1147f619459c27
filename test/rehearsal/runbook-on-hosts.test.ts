/** The runbook outside the lab: written from a cluster's own backup, and pasted into real bash, it recovers real etcd. */
import { X509Certificate } from "node:crypto";
import { existsSync, statSync, truncateSync } from "node:fs";
import { describe, type ExpectStatic, it } from "vitest";
import { CertificateAuthority, newPrivateKey } from "../../core/base/tls/certificate-authority.ts";
import { realKubectls } from "../kube/real-kubectl.ts";
import { leaveToNightly } from "../nightly.ts";
import * as layouts from "./runbook-harness/layouts.ts";
import { WORKSTATION } from "./runbook-harness/markdown-steps.ts";
import { BACKUP, Operator } from "./runbook-harness/operator.ts";
import { hasNamespaces, needsNamespaces } from "./runbook-harness/test-hosts.ts";

const LIMIT_MS = 1_800_000;

/** Causes each incident in a cluster, and checks the recovery without the runbook's help. */
class Incidents {
  constructor(
    readonly operator: Operator,
    readonly expect: ExpectStatic,
  ) {}

  get cluster(): Operator["cluster"] {
    return this.operator.cluster;
  }

  /** Every voter accepts a write, and has these values and the same members. None will force a new cluster. */
  async expectWorking(values: Readonly<Record<string, string>>): Promise<string[]> {
    const { cluster, expect } = this;
    const { members, settingsFile } = cluster.layout;
    const ids: string[][] = [];
    for (const [index, { host }] of cluster.voters.entries()) {
      await cluster.etcdctl(index, "put probe 1");
      for (const [key, value] of Object.entries(values)) expect(await cluster.value(index, key)).toBe(value);
      const list = await cluster.memberList(index);
      expect(list.map(({ name, peerURLs, isLearner }) => [name, peerURLs.sort(), isLearner === true]).sort()).toEqual(
        members.map(({ name, peerUrls, isLearner }) => [name, peerUrls.toSorted(), isLearner === true]).sort(),
      );
      ids.push(list.map(({ ID }) => ID).sort());
      expect(cluster.hosts.read(host, settingsFile)).not.toMatch(/force.new/i);
      if (cluster.layout.unit !== undefined)
        await cluster.hosts.run(host, `systemctl is-enabled ${cluster.layout.unit}`);
    }
    expect(ids).toEqual(ids.map(() => ids[0]));
    return ids[0]!;
  }

  async today(): Promise<void> {
    const { cluster, operator, expect } = this;
    const files = (): Promise<string[]> =>
      Promise.all(
        operator.allHosts.map((host) =>
          cluster.hosts.run(host, "find /etc /var -path '/var/lib/etcd*' -prune -o -print | sort"),
        ),
      );
    const before = [await cluster.fingerprint(), await files()];
    expect(await operator.preflightAll()).not.toMatch(/not checked|DIFFERS|bash:|awk:/);
    expect([await cluster.fingerprint(), await files()]).toEqual(before);
  }

  /** First the history fills the database, and then current keys do. */
  async nospace(): Promise<void> {
    const { cluster, operator, expect } = this;
    const quotas = (): string[] =>
      cluster.voters.map(
        ({ host }) => /quota.backend.bytes\W+(\d+)/i.exec(cluster.hosts.read(host, cluster.layout.settingsFile))![1]!,
      );
    const fill = async (key: string): Promise<void> => {
      const put = `printf %0100000d 0 | ${cluster.etcdctlLine(cluster.voters[0]!)} put ${key}`;
      await cluster.hosts.run(cluster.voters[0]!.host, `until ${put} 2>&1 | grep 'space exceeded'; do :; done`);
      await operator.triageShows(0, /alarm:NOSPACE/);
      await operator.preflightAll();
    };
    await fill("large");
    await operator.follow(operator.steps("NOSPACE"));
    await this.expectWorking({ before: "backup" });
    expect(new Set(quotas())).toEqual(new Set([String(layouts.QUOTA)]));

    await fill("large/$RANDOM$RANDOM");
    // A defragmentation could leave these a little under the limit.
    await operator.follow(operator.steps("NOSPACE", "Take a backup"));
    const raise = [operator.step("NOSPACE", "Raise the quota")];
    await operator.follow(raise);
    await operator.backOut(raise);
    expect(new Set(quotas())).toEqual(new Set([String(layouts.QUOTA)]));
    // An earlier attempt was interrupted before the start.
    await cluster.hosts.run(
      cluster.voters[0]!.host,
      `stop_control_plane && stop_etcd && set_setting quota-backend-bytes ${2 * layouts.QUOTA}`,
    );
    await operator.follow([...raise, operator.step("NOSPACE", "Disarm")]);
    expect(new Set(quotas())).toEqual(new Set([String(2 * layouts.QUOTA)]));
    await this.expectWorking({ before: "backup" });
    await cluster.etcdctl(0, "del --prefix large");
  }

  async replaceMember(index: number, incident: "corrupt" | "wipe"): Promise<void> {
    const { cluster, operator, expect } = this;
    const ids = await this.expectWorking({});
    const { host } = cluster.voters[(operator.chosen = index)]!;
    await operator.preflightAll([host]);
    const stop = operator.steps("Replace a member", "Stop the broken member");
    await operator.follow(stop);
    await operator.backOut(stop);
    expect(await this.expectWorking({})).toEqual(ids);

    await cluster[incident](index);
    await cluster.etcdctl((index + 1) % 3, "put while broken");
    await operator.preflightAll([host]);
    const promote = operator.steps("Replace a member", "Promote it");
    await operator.follow(promote);
    await operator.backOut(promote.slice(-2));
    expect(await cluster.memberList((index + 1) % 3)).toHaveLength(2);
    await cluster.etcdctl((index + 1) % 3, "put after back-out");
    await operator.preflightAll([host]);
    await operator.follow(operator.steps("Replace a member").slice(2));
    const after = await this.expectWorking({ while: "broken", after: "back-out" });
    expect(after.filter((id) => ids.includes(id))).toHaveLength(2);
  }

  /** The second member survives. The first time, the others turn out to be intact. */
  async lostQuorum(): Promise<void> {
    const { cluster, operator, expect } = this;
    operator.chosen = 1;
    await cluster.etcdctl(1, "put newer write");
    const ids = await this.expectWorking({ newer: "write" });
    const lose = async (): Promise<void> => {
      for (const index of [0, 2]) await cluster.corrupt(index);
      // With a password, etcdctl cannot log in without a quorum.
      await operator.triageShows(
        1,
        cluster.layout.password === undefined ? /no leader/ : /deadline exceeded|no leader/,
      );
      await operator.preflightAll();
    };
    await lose();
    const steps = operator.steps("Lost quorum");
    await operator.follow(steps.slice(0, -1));
    await operator.preflightAll();
    await operator.backOut(steps.slice(0, -1));
    for (const index of [0, 2]) await cluster.repair(index);
    expect(await this.expectWorking({ newer: "write" })).toEqual(ids);

    await lose();
    await operator.follow(steps);
    const after = await this.expectWorking({ newer: "write" });
    expect(after.filter((id) => ids.includes(id))).toHaveLength(1);
  }

  /** The first time, the old data is intact. The second time, every member runs without data. */
  async totalLoss(): Promise<void> {
    const { cluster, operator, expect } = this;
    await cluster.etcdctl(0, "put newer write");
    const ids = await this.expectWorking({ newer: "write" });
    await operator.preflightAll();
    const steps = operator.steps("Total loss");
    await operator.follow(steps.slice(0, -1));
    expect(await this.expectWorking({ before: "backup", newer: "" })).not.toEqual(ids);
    // Pasted again by mistake, this leaves a running member alone.
    expect(await operator.refusal([operator.step("Total loss", "Replace the old data")])).toContain("REFUSED");
    await operator.preflightAll();
    await operator.backOut(steps.slice(0, -1));
    expect(await this.expectWorking({ newer: "write" })).toEqual(ids);

    for (const index of cluster.voters.keys()) await cluster.stopMember(index);
    for (const [index, { host, dataDir, walDir }] of cluster.voters.entries()) {
      await cluster.hosts.run(host, `rm -r '${dataDir}/member' ${walDir && `'${walDir}'`}`);
      await cluster.startMember(index);
    }
    await operator.preflightAll();
    await operator.follow(steps);
    await this.expectWorking({ before: "backup", newer: "" });
    for (const index of cluster.voters.keys())
      expect(
        Number(/"Revision" : (\d+)/.exec(await cluster.etcdctl(index, "get before -w fields"))![1]),
      ).toBeGreaterThan(1e9);
  }

  async all(): Promise<void> {
    await this.today();
    await this.nospace();
    await this.totalLoss();
    await this.lostQuorum();
    await this.replaceMember(0, "wipe");
  }

  async expiredCertificates(): Promise<void> {
    const { cluster, operator, expect } = this;
    const { hosts } = cluster;
    const pki = "/etc/kubernetes/pki";
    const leaves = ["etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client", "apiserver"];
    const ends = (): number[] =>
      cluster.voters.flatMap(({ host }) =>
        leaves.map((name) => Date.parse(new X509Certificate(hosts.read(host, `${pki}/${name}.crt`)).validTo)),
      );
    for (const { host } of cluster.voters)
      for (const name of leaves) {
        const [ca, caKey] = ["crt", "key"].map((end) =>
          hosts.read(host, `${pki}/${name === "apiserver" ? "" : "etcd/"}ca.${end}`),
        );
        const old = new X509Certificate(hosts.read(host, `${pki}/${name}.crt`));
        const { publicKey, pem } = newPrivateKey();
        const certificate = CertificateAuthority.of(ca!, caKey!).issue({
          name: /CN=(.*)/.exec(old.subject)![1]!,
          publicKey,
          hosts: old.subjectAltName?.split(", ").map((one) => one.replace(/^[^:]*:/, "")) ?? [],
          usages: ["server", "client"],
          notBefore: new Date(Date.now() - 7_200_000),
          notAfter: new Date(Date.now() - 3_600_000),
        });
        hosts.write(host, `${pki}/${name}.key`, pem);
        hosts.write(host, `${pki}/${name}.crt`, certificate);
      }
    for (const index of [0, 1]) await cluster.whileStopped(index, "true");
    await operator.triageShows(0, /certificate has expired/);
    expect(await operator.preflightAll()).toContain("EXPIRED");
    expect(await operator.refusal(operator.steps("Lost quorum"))).toContain("Renew the expired certificates first");
    const renew = operator.step("Expired certificates", "Renew");
    await hosts.run("cp1", `mv ${pki}/etcd/ca.key .`);
    expect(await operator.refusal([renew])).toContain("its key is not on this host");
    await hosts.run("cp1", `mv ca.key ${pki}/etcd/`);
    await operator.paste(renew.actions);
    await operator.backOut([renew]);
    expect(Math.max(...ends())).toBeLessThan(Date.now());
    await operator.follow(operator.steps("Expired certificates"));
    expect(Math.min(...ends())).toBeGreaterThan(Date.now());
    await this.expectWorking({ before: "backup" });
  }

  async deletedNamespace(): Promise<void> {
    const { cluster, operator, expect } = this;
    const kubectl = (args: string): Promise<string> => cluster.until(WORKSTATION, `kubectl ${args}`);
    await kubectl("create namespace shop");
    await kubectl("create secret generic password -n shop --from-literal=made=up");
    await operator.backUpAgain();
    // No controller runs that would empty it.
    for (const key of ["namespaces/shop", "secrets/shop/password"]) await cluster.etcdctl(0, `del /registry/${key}`);
    await cluster.until(WORKSTATION, "! kubectl get namespace shop");
    const steps = operator.steps("Deleted namespace");
    await operator.follow(steps);
    expect(await kubectl("get secret password -n shop -o jsonpath={.data.made}")).toBe("dXA=");
  }
}

/** Each of the other layouts takes minutes of both cores, so they need RUNBOOK_LAYOUTS=all, as in `.ci/nightly`. */
const DEFAULT_LAYOUTS: readonly layouts.Layout[] = [layouts.kubeadmStacked, layouts.plainUnits];

function onHosts(title: string, layout: layouts.Layout, test: (incidents: Incidents) => Promise<void>): void {
  if (process.env["RUNBOOK_LAYOUTS"] !== "all" && !DEFAULT_LAYOUTS.includes(layout))
    return leaveToNightly("runbooks", title);
  const needsKubernetes = layout.kubernetes !== undefined;
  const hasKubernetes = existsSync(`${layout.kubernetes}/kubeadm`) && realKubectls.length > 0;
  it.runIf(hasNamespaces && existsSync(layout.etcd) && (hasKubernetes || !needsKubernetes))(
    `${title} (${needsNamespaces}; npm run real-etcd${needsKubernetes ? "; PEER_KUBE_APISERVER, PEER_KUBERNETES_1_32 and kubectl" : ""})`,
    async (context) => test(new Incidents(await Operator.of(layout, context), context.expect)),
    LIMIT_MS,
  );
}

describe.concurrent("every procedure and back-out of the runbook works", () => {
  onHosts(
    "on stacked kubeadm with etcd 3.5.16, whose members joined as learners",
    layouts.kubeadmStacked,
    async (incidents) => {
      await incidents.all();
      await incidents.expiredCertificates();
      await incidents.deletedNamespace();
    },
  );

  onHosts("on kubeadm with external etcd 3.6", layouts.kubeadmExternal, (incidents) => incidents.all());

  onHosts("on Kubespray with etcd 3.5, and leaves the events cluster alone", layouts.kubespray, async (incidents) => {
    const { hosts } = incidents.cluster;
    const events = (): Promise<string[]> =>
      Promise.all(
        layouts.EVENTS.map(({ host, dataDir }) =>
          hosts.run(host, `ls -i ${dataDir} && pid=$(cat /var/run/etcd-events.pid) && kill -0 $pid && echo $pid`),
        ),
      );
    const before = await events();
    await incidents.all();
    incidents.expect(await events()).toEqual(before);
  });

  onHosts("with etcd 3.7, a configuration file, TLS and authentication", layouts.withAuthentication, (incidents) =>
    incidents.all(),
  );

  onHosts("with IPv6, two peer URLs, unusual names and a learner", layouts.unusualUnits, async (incidents) => {
    await incidents.today();
    await incidents.totalLoss();
    await incidents.lostQuorum();
  });

  onHosts("from a backup that has a NOSPACE alarm and no digest", layouts.plainUnits, async (incidents) => {
    const { operator, cluster, expect } = incidents;
    const first = cluster.voters[0]!;
    const put = `printf %0100000d 0 | ${cluster.etcdctlLine(first)} put large`;
    await cluster.hosts.run(first.host, `until ${put} 2>&1 | grep 'space exceeded'; do :; done`);
    await operator.triageShows(0, /alarm:NOSPACE/);
    const path = await cluster.backUp(BACKUP);
    truncateSync(path, statSync(path).size - 32);
    await operator.writeRunbook();
    expect([operator.source.alarms, operator.runbook]).toEqual([
      ["NOSPACE"],
      expect.stringContaining("--skip-hash-check"),
    ]);
    await operator.preflightAll();
    await operator.follow(operator.steps("Total loss"));
    await incidents.expectWorking({ before: "backup" });
  });
});
