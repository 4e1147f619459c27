import { describe, expect, it } from "vitest";
import { PLATFORMS } from "../../contract/diagnosis/platforms.ts";
import { asFix, evidenceStep, proceduresFor, quorumStep, replaceSteps, restoreSteps, salvageSteps } from "./index.ts";

describe("the step that fetches evidence", () => {
  it.each([
    ["kubeadm", "https://192.0.2.7:2379", / \| ssh root@192\.0\.2\.7 sh > /],
    ["kubeadm", "127.0.0.1:2379", / ssh root@HOST /],
    ["k3s", "[2001:db8::1]:2380", / ssh root@2001:db8::1 sh /],
    ["k0s", undefined, /^quorum-lab diagnose --script \| /],
    ["systemd", "-oProxyCommand=$(id)", / ssh 'root@-oProxyCommand=\$\(id\)' /],
    ["talos", "cp1", /^talosctl --nodes=cp1 logs etcd \| /],
    ["bitnami", "a-etcd-0.a-etcd-headless.demo.svc.cluster.local:2379", /kubectl -n demo logs --previous a-etcd-0;/],
  ] as const)("reads the log of %s at %s", (platform, host, command) => {
    expect(evidenceStep("etcd-log", platform, host).command).toMatch(command);
  });

  it.each([undefined, ...PLATFORMS])("lists the members and the alarms of %s", (platform) => {
    expect(evidenceStep("members", platform).command).toMatch(/member list|etcd members/);
    expect(evidenceStep("alarms", platform).command).toMatch(/alarm list$/);
    expect(evidenceStep("disk-latency", platform).command).toMatch(/wal_fsync|quorum-lab (check|diagnose)/);
  });
});

it("names the revision that the others must have, and only confirms what was observed", () => {
  expect(quorumStep({ revision: 72 }).text).toContain("revision is at least 72");
  expect(quorumStep({ othersHaveQuorum: true }).text).toMatch(/^Find out whether/);
  expect(quorumStep({ othersHaveQuorum: true, othersHaveData: true }).text).toMatch(/^Confirm that/);
});

it.each([undefined, ...PLATFORMS])(
  "a restore on %s checks the snapshot first, and restores no salvaged snapshot",
  (platform) => {
    const [check, ...rest] = restoreSteps({ platform });
    expect(check!.command).toBe("quorum-lab backup check backup.db");
    expect(JSON.stringify(rest)).toMatch(/^(?!.*salvaged\.db).*backup\.db/);
  },
);

it("bumps the revision on kubeadm, even if nothing else shows Kubernetes", () => {
  expect(
    salvageSteps({ platform: "kubeadm" }).find(({ command }) => command.includes("snapshot restore"))!.command,
  ).toContain("--bump-revision");
});

it("takes etcdutl from the image before it stops a kubeadm cluster, and then adds the members that it did not restore", () => {
  const commands = restoreSteps({ platform: "kubeadm" }).map(({ command }) => command);
  expect(commands.join("\n")).toMatch(/images mount.*pgrep -x etcd.*snapshot restore.*member add.*\/readyz/s);
});

it("adds no member after a lost quorum if no other member has ever started", () => {
  const textOf = (name: string): string => JSON.stringify(proceduresFor({}).lostQuorum({ others: [{ name }] }));
  expect(textOf("m2")).toContain("member add");
  expect(textOf("")).not.toContain("member add");
});

it("does not copy from the old address of a K3s server whose address has changed", () => {
  const situation = { platform: "k3s", peerUrls: ["https://192.0.2.7:2380"] } as const;
  expect(proceduresFor(situation).changeAddress(situation)[0]!.command).toContain("ssh root@HEALTHY ");
});

it("puts each command of a finding's fix on one line", () => {
  const command = "a \\\n  b &&\nfor x in y; do\n  c\ndone\nd |\n  e";
  expect(asFix([{ text: "Run `it`.", command }]).fix).toBe("Run it. `a b && for x in y; do c; done; d | e`");
});

it("deletes the node of a K3s member, whose name has a suffix", () => {
  const commands = replaceSteps({ platform: "k3s", name: "srv-1-5be0a1c7" }, true).map(({ command }) => command);
  expect(commands).toContain("kubectl delete node srv-1");
});
