/** The fixes for K3s, RKE2, Talos, Bitnami's chart and Compose in real bash, with stand-ins for the vendors' programs. */
import { readdirSync, readFileSync } from "node:fs";
import { afterAll, afterEach, beforeEach, describe, expect, it } from "vitest";
import type { FixStep } from "../../core/contract/diagnosis/report.ts";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { CLUSTER } from "../../core/recovery/backup/testing/writes.ts";
import { proceduresFor, replaceSteps, restoreSteps, type Situation } from "../../core/recovery/procedures/index.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";
import { VendorHost } from "./vendor-host.ts";

const onLinux = describe.runIf(process.platform === "linux");
const files = new TestBackups();
let host: VendorHost;
beforeEach(() => {
  host = new VendorHost();
  host.standIn("quorum-lab", `exec '${process.execPath}' '${QUORUM_LAB}' "$@"`);
});
afterEach(() => host.close());
afterAll(() => files.close());

const database = async (digest = false): Promise<Buffer> => readFileSync(await files.snapshot(CLUSTER, { digest }));
const having = (steps: readonly FixStep[], part: string): FixStep =>
  steps.find(({ command }) => command.includes(part))!;
const paste = ({ command }: FixStep, variables: Record<string, string> = {}): string =>
  host.paste({ label: "", commands: `${command} && echo OK` }, variables);
const lostQuorum = (situation: Situation): FixStep[] => proceduresFor(situation).lostQuorum(situation);
/** The names in each directory of copies. */
const copies = (): string[][] =>
  readdirSync(host.root)
    .filter((name) => /^etcd-copies\.\w+$/.test(name))
    .map((name) => readdirSync(`${host.root}/${name}`));

const at = (node: string): Situation => ({ name: `${node}-5be0a1c7`, peerUrls: [`https://${node}:2380`] });
const THREE: Situation = { ...at("n1"), others: [at("n2"), at("n3")] };

onLinux.each(["k3s", "rke2"] as const)("%s (needs bash)", (platform) => {
  const situation = { ...THREE, platform };
  const [data, config] = [`/var/lib/rancher/${platform}`, `/etc/rancher/${platform}/config.yaml`];
  const [db, unit] = [`${data}/server/db/etcd/member/snap/db`, platform === "k3s" ? "k3s" : "rke2-server"];
  const [SERVER, prefix] = ["server: https://n2:9345\n", platform.toUpperCase()];

  it.each([
    ["a replaced server", replaceSteps(situation, true)],
    ["a server after a reset", lostQuorum(situation)],
    ["a server after a restore", restoreSteps(situation)],
  ])("%s keeps its files until it has server: and token:", (_, steps) => {
    const rejoin = having(steps, "mv -T");
    host.write(db, "old");
    host.write(config, "token: made-up\n# server: https://n2:9345\n");
    expect(paste(rejoin)).toBe("STOP: Set server: first.");
    for (const other of ["", "# token: a", "agent-token: a", 'token: "" # none']) {
      host.write(config, SERVER + other);
      expect(paste(rejoin)).toBe(`STOP: Set token: first, to the content of ${data}/server/token on a running server.`);
    }
    expect([host.read(db), host.calls.includes("start")]).toEqual(["old", false]);
    host.write(config, `${SERVER}token: made-up`);
    expect(paste(rejoin)).toBe("OK");
    expect([host.read(db), host.read(db.replace("/db/", "/db.before-recovery/"))]).toEqual([undefined, "old"]);
  });

  it.each([
    [config, `${SERVER}token-file: "/root/t"`],
    [`${config}.d/50-rancher.yaml`, '{\n  "server": "https://n2:9345",\n  "token": "a"\n}'],
    [`/etc/systemd/system/${unit}.service.env`, `${prefix}_URL='https://n2:6443'\n${prefix}_TOKEN='a'\n`],
    ["/unit", "ExecStart=/bin/a \\\n\t'--server' \\\n\t'https://n2:6443' \\\n\t'--token=a'\n"],
  ])("accepts the settings in %s", (path, settings) => {
    host.standIn("systemctl", '[ "$1" != cat ] || cat ~/unit');
    host.write("/unit", "[Service]\n");
    host.write(path, settings);
    expect(paste(having(replaceSteps(situation, true), "mv -T"))).toBe("OK");
  });

  it("says to put server: back after a reset", () => {
    expect(lostQuorum(situation).at(-1)!.text).toContain("put `server:` back on the server that you reset");
  });

  it("copies over SSH from the servers that are up, and refuses a copy that does not restore", async () => {
    host.standIn("ssh", '[ "$1" != root@n3 ] && bash -c "$2"');
    const [all, one] = [lostQuorum(situation)[0]!, replaceSteps(situation, true)[0]!];
    expect([paste(all), paste(one)]).not.toContain("OK");
    host.write(db, "not a database");
    expect(paste(one)).toMatch(/^STOP: It will not restore/);
    host.write(db, await database());
    expect([paste(all), paste(one)]).toEqual(["OK", "OK"]);
    expect(copies().toSorted()).toEqual([[], ["n1", "n2"]]);
  });
});

onLinux("RKE2's kubectl (needs bash)", () => {
  it("is the program in its data directory, with its kubeconfig", () => {
    host.write("/data/r/bin/kubectl", '#!/bin/bash\necho "$KUBECONFIG $*" >> ~/calls');
    const steps = replaceSteps({ ...THREE, platform: "rke2", dataDirectory: "/data/r/server/db/etcd" }, true);
    for (const part of ["delete node", "get nodes"]) expect(paste(having(steps, part))).toBe("OK");
    expect(host.calls).toBe("/etc/rancher/rke2/rke2.yaml delete node n1\n/etc/rancher/rke2/rke2.yaml get nodes\n");
  });
});

onLinux("Talos (needs bash)", () => {
  const situation = { ...THREE, platform: "talos" } as const;
  const [copy, wipe] = lostQuorum(situation) as [FixStep, FixStep];
  // Like talosctl, it creates the target before it fails. n2 is down, and n3 has no files.
  beforeEach(async () => {
    host.write("/var/lib/etcd/member/snap/db", await database());
    host.standIn(
      "talosctl",
      `case "$1 $2" in
        *" cp") mkdir -p "$4"; case "$1" in *=n2 | *=$DOWN) exit 1 ;; *=n3) ;; *) cp -r "$3/." "$4" ;; esac ;;
        *" get") [ "$ETCD" != error ] && echo "n1 runtime VolumeStatus EPHEMERAL 2 partition ready /dev/sda4 9 GB" &&
          if [ -n "$ETCD" ]; then echo "n1 runtime VolumeStatus ETCD 2 $ETCD ready"; fi ;;
      esac`,
    );
  });

  it("salvages only the copies of this attempt, from the nodes that are up and have files", () => {
    host.write("/etcd-copies.earlier/n9/member/snap/db", "of an earlier incident");
    host.write("/survivor.db", "of an earlier incident");
    expect(paste(copy)).toBe("OK");
    expect(copies().toSorted()).toEqual([["n1"], ["n9"]]);
    expect(host.calls).toMatch(/quorum-lab salvage \.\/etcd-copies\.\w+\/n1 -o survivor\.db/);
    expect(paste(wipe)).toBe("OK");
  });

  it("wipes nothing if the salvage has failed, even beside an earlier snapshot that restores", async () => {
    host.write("/survivor.db", await database(true));
    expect(paste(copy, { DOWN: "n1" })).not.toBe("OK");
    expect(paste(wipe)).toMatch(/^STOP: It will not restore/);
    expect(host.calls).not.toContain("reset");
    expect(readdirSync(host.root).join()).toContain("survivor.db.old-");
  });

  it.each([
    ["partition", "ETCD"],
    ["directory", "EPHEMERAL"],
    ["", "EPHEMERAL"],
  ])('wipes the right partition if the type of the volume ETCD is "%s"', (ETCD, label) => {
    expect(paste(having(replaceSteps(situation, true), " reset "), { ETCD })).toBe("OK");
    expect(host.calls).toMatch(new RegExp(` --system-labels-to-wipe=${label}\n$`));
  });

  it("wipes nothing if it cannot read the volumes or copy the files", () => {
    const erase = having(replaceSteps(situation, true), " reset ");
    expect([paste(erase, { ETCD: "error" }), paste(erase, { DOWN: "n1" })]).not.toContain("OK");
    expect(host.calls).not.toContain("reset");
  });
});

onLinux("Bitnami's chart (needs bash)", () => {
  const pod = (index: number): Situation => ({
    id: `a${index}`,
    peerUrls: [`http://e-${index}.e-headless.demo.svc:2380`],
  });
  const situation = { ...pod(1), others: [pod(0), pod(2)], platform: "bitnami" } as const;
  const procedures = proceduresFor(situation);
  beforeEach(async () => {
    host.write("/pod/member/snap/db", await database());
    host.write("/snapshot", await database(true));
    host.standIn(
      "kubectl",
      `case "$*" in
        *" cp "*) cp -r ~/pod "$5" ;;
        *" cat "*) cat ~/snapshot ;;
        *printenv*) echo "\${FROM_SNAPSHOT:-no}" ;;
        *"member remove a1") touch ~/removed ;;
        *"member list") echo http://e-10.e-headless; [ -e ~/removed ] || echo http://e-1.e-headless ;;
        *"health --cluster") [ -z "$UNHEALTHY" ] ;;
      esac`,
    );
  });

  it("deletes a volume only after its member is removed, while all others are up, and without an initial snapshot", () => {
    const steps = replaceSteps(situation, true);
    const erase = having(steps, "delete pvc");
    expect(paste(erase)).toBe("STOP: The pod is still a member.");
    for (const one of steps.slice(0, steps.indexOf(erase))) if (one.command !== "") expect(paste(one)).toBe("OK");
    expect(paste(erase, { FROM_SNAPSHOT: "yes" })).toBe("STOP: startFromSnapshot.enabled must be false.");
    expect(paste(erase, { UNHEALTHY: "yes" })).not.toBe("OK");
    expect(host.calls).not.toContain("delete");
    expect(paste(erase)).toBe("OK");
    expect(host.calls).toMatch(/exec e-0 -- etcdctl member remove a1\n.*delete pvc data-e-1 .*delete pod e-1\n$/s);
    expect(JSON.stringify(replaceSteps(situation, false))).not.toContain("member remove");
  });

  it("copies the volumes, and looks at disaster recovery, before a pod restarts with new certificates", () => {
    const steps = procedures.renewCertificates(situation);
    expect(steps[0]!.command).toContain("printenv ETCD_DISASTER_RECOVERY");
    expect([paste(steps[1]!), copies()]).toEqual(["OK", [["e-0", "e-1", "e-2"]]]);
    expect(steps.at(-1)!.text).toMatch(/^Only if disaster recovery is off.* restart/);
  });

  it("warns of disaster recovery wherever a pod may restart", () => {
    const { lostQuorum: recover, renewCertificates, changeAddress, remove } = procedures;
    for (const procedure of [recover, renewCertificates, changeAddress, remove, restoreSteps])
      expect(JSON.stringify(procedure(situation))).toMatch(/disasterRecovery\.enabled.*restarts the pods too/);
  });
});

onLinux("Compose (needs bash)", () => {
  it("copies the files out of the container before it stops the service", async () => {
    host.standIn("docker", 'cp -r ~/container "$4"');
    const [copy] = replaceSteps({ platform: "compose" }, true) as [FixStep];
    expect(paste(copy)).not.toBe("OK");
    host.write("/container/member/snap/db", await database());
    expect(paste(copy)).toBe("OK");
  });
});
