/** With any one fact wrong, the runbook stops before it changes anything, and says which fact. Real bash, real etcd. */
import { copyFileSync, existsSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { describe, it, type TestContext } from "vitest";
import type { RehearsalSource } from "../../core/recovery/cluster-profile/rehearsal-source/index.ts";
import type { ClusterProfile, MemberProfile } from "../../core/contract/rehearsal/state.ts";
import { newestOf } from "../peers/real-etcd/releases.ts";
import { MANIFESTS, UNITS } from "./runbook-harness/host-files.ts";
import { type Layout, plainPods, plainUnits } from "./runbook-harness/layouts.ts";
import { printedCode, WORKSTATION } from "./runbook-harness/markdown-steps.ts";
import { BACKUP, Operator } from "./runbook-harness/operator.ts";
import { hasNamespaces, HOME, isRoot, needsNamespaces } from "./runbook-harness/test-hosts.ts";

const LIMIT_MS = 1_800_000;
const PROCEDURES = ["Total loss", "Lost quorum", "Replace a member", "NOSPACE"];
const WORK = "/var/backups/etcd-recovery";
const NOT_PASSED = /preflight of this runbook has not passed/;

type Change = (profile: ClusterProfile) => Partial<ClusterProfile>;

const first =
  (change: Partial<MemberProfile>): Change =>
  ({ members }) => ({ members: members.with(0, { ...members[0]!, ...change }) });

/** A cluster, and ways to expect that its runbook refuses. */
class Guards {
  constructor(
    readonly operator: Operator,
    readonly expect: TestContext["expect"],
    readonly host = operator.allHosts[0]!,
  ) {}

  run(commands: string, host = this.host): Promise<string> {
    return this.operator.cluster.hosts.run(host, commands);
  }

  /** No process has stopped, and no data or setting has changed. */
  async unchanged<T>(work: () => Promise<T>): Promise<T> {
    const before = await this.operator.cluster.fingerprint();
    const result = await work();
    this.expect(await this.operator.cluster.fingerprint()).toEqual(before);
    return result;
  }

  /**
   * The preflight fails, and so does a block for someone who goes on. All blocks have the same guard, which
   * `everyBlockFails` shows once for each state of a shell. @returns what the preflight printed
   */
  preflightRefuses(pattern: RegExp): Promise<string> {
    const { operator, expect, host } = this;
    return this.unchanged(async () => {
      const { status, stdout, stderr } = await operator.preflight(host);
      expect([status, stdout + stderr]).toEqual([1, expect.stringMatching(pattern)]);
      await this.blockFails(operator.step("NOSPACE", "Defragment").actions[0]!.commands, NOT_PASSED);
      return stdout;
    });
  }

  everyBlockFails(pattern: RegExp): Promise<void> {
    const { operator, expect } = this;
    const blocks = PROCEDURES.filter((title) => operator.runbook.includes(`\n## ${title}\n`))
      .flatMap((title) => operator.steps(title))
      .flatMap(({ actions, verify, backOut }) => [...actions, ...verify, ...backOut])
      .filter((block) => block.host !== WORKSTATION);
    expect(blocks.length).toBeGreaterThan(10);
    return this.unchanged(async () => {
      for (const commands of new Set(blocks.map((block) => block.commands))) await this.blockFails(commands, pattern);
    });
  }

  private async blockFails(commands: string, pattern: RegExp): Promise<void> {
    const { operator, expect, host } = this;
    const { status, stdout, stderr } = await operator.cluster.hosts.paste(host, commands);
    expect([status !== 0, stdout, stderr], commands).toEqual([true, "", expect.stringMatching(pattern)]);
  }

  /** The runbook believes something wrong, and stays so until it is written again. */
  async wrongFact(change: Change, pattern: RegExp): Promise<void> {
    const wrong = (source: RehearsalSource): RehearsalSource => ({
      ...source,
      profile: { ...source.profile, ...change(source.profile) },
    });
    await this.operator.writeRunbook([], wrong);
    await this.preflightRefuses(pattern);
  }

  /**
   * As `wrongFact`, for each of these values of --set. The options that the preflight prints must correct the runbook.
   * Most corrections lead to the same facts, whose preflight needs to pass only once.
   */
  async wrongOptions(patterns: Readonly<Record<string, RegExp>>): Promise<void> {
    const { operator } = this;
    const passed = new Set<string>();
    for (const [option, pattern] of Object.entries(patterns)) {
      await operator.writeRunbook([option]);
      const command = /^ {2}quorum-lab backup rehearse (.*)$/m.exec(await this.preflightRefuses(pattern))![1]!;
      const words = (await this.run(`printf '%s\\n' ${command}`)).split("\n");
      await operator.writeRunbook(words.filter((_, at) => words[at - 1] === "--set"));
      const script = printedCode(operator.runbook, "Preflight").at(-1)!;
      const withoutOptions = script.replace(/^(RUNBOOK|REGENERATE)=.*/gm, "");
      if (!passed.has(withoutOptions)) await operator.preflightAll([this.host]);
      passed.add(withoutOptions);
    }
  }

  /** The host is not as it should be. */
  async wrongHost(cause: string, undo: string, pattern: RegExp): Promise<void> {
    await this.run(cause);
    await this.preflightRefuses(pattern);
    await this.run(undo);
  }

  /** @param from the title of the first step to paste; without it, the procedure is followed from its start */
  async refuses(procedure: string, pattern: RegExp, from = ""): Promise<void> {
    const steps = this.operator.steps(procedure);
    const rest = steps.slice(steps.findIndex(({ title }) => title.startsWith(from)));
    this.expect(await this.unchanged(() => this.operator.refusal(rest))).toMatch(pattern);
  }
}

function guardTest(title: string, layout: Layout, test: (guards: Guards) => Promise<void>): void {
  it.runIf(hasNamespaces && existsSync(layout.etcd) && existsSync(newestOf("3.5").directory))(
    `${title} (${needsNamespaces}; npm run real-etcd)`,
    async (context) => test(new Guards(await Operator.of(layout, context), context.expect)),
    LIMIT_MS,
  );
}

describe.concurrent("the runbook refuses, and changes nothing,", () => {
  guardTest("if a fact about a unit's host is wrong", plainUnits, async (guards) => {
    const { operator } = guards;
    await guards.everyBlockFails(/Run the preflight in this shell first/);
    await guards.wrongOptions({
      "data-dir=/var/lib/other": /data-dir: \/var\/lib\/etcd here, but \/var\/lib\/other/,
      "wal-dir=/var/wal": /wal-dir: none here, but \/var\/wal/,
      "unit=etcd-events": /DIFFERS +unit: etcd here, but etcd-events/,
      [`manifest=${MANIFESTS}/etcd.yaml`]: /DIFFERS +unit: etcd here, but \/etc\/kubernetes/,
      "environment-file=/etc/etcd.env": /settings: flags-file=\S+etcd.service here/,
      "owner=nobody": /owner: \w+ here, but nobody/,
      "n1:name=old": /name: n1 here, but old/,
      "n1:peer-urls=http://10.20.0.1:2390": /peer-urls: \S+:2380 here, but \S+:2390/,
      "n1:client-url=http://10.20.0.1:2389": /client-url: \S+:2379 here, but \S+:2389/,
      "etcd-version=3.5.20": /etcd-version: 3.6 here, but 3.5/,
      "members=n1=http://10.20.0.1:2380": /DIFFERS +members: .*10.20.0.3:2380 in the cluster/,
    });
    const removed = { name: "n4", host: "10.20.0.4", peerUrls: ["http://10.20.0.100:2380"] };
    await guards.wrongFact(
      ({ members }) => ({
        members: [...members, { ...members[2]!, ...removed, clientUrl: "http://10.20.0.100:2379" }],
      }),
      /DIFFERS +members/,
    );
    await guards.wrongFact(
      first({ tls: { ca: "/etc/ca", cert: "/etc/cert", key: "/etc/key" } }),
      /cacert: \/etc\/ca does not exist/,
    );
    await guards.everyBlockFails(NOT_PASSED);

    // The preflight of another runbook, such as that of an events cluster, has passed in this shell.
    await operator.writeRunbook();
    await operator.preflightAll([guards.host]);
    await operator.writeRunbook(["n3:data-dir=/var/lib/etcd-events"]);
    await guards.everyBlockFails(NOT_PASSED);

    // Without a quorum there is no member list, but the settings still show that members are left out.
    for (const index of [1, 2]) await operator.cluster.stopMember(index);
    await operator.triageShows(0, /no leader/);
    await guards.wrongOptions({
      "members=n1=http://10.20.0.1:2380": /members: the settings here have .*, which the runbook lacks/,
    });
    await operator.cluster.stopMember(0);
    await guards.wrongOptions({
      "data-dir=/var/lib/other": /data-dir: \/var\/lib\/etcd here/,
      "unit=etcd-events": /DIFFERS +unit: etcd here/,
    });
  });

  guardTest("if a unit's host is not as it should be", plainUnits, async (guards) => {
    const { operator, expect } = guards;
    const unit = `${UNITS}/etcd.service`;
    const edit = (expression: string): [string, string] => [
      `cp ${unit} unit && sed -i '${expression}' ${unit}`,
      `cp unit ${unit}`,
    ];
    const shadow = (name: string, target: string): [string, string] => [
      `command -v ${name} > shadowed && mount --bind ${target} "$(cat shadowed)"`,
      'umount "$(cat shadowed)"',
    ];
    await guards.wrongHost(
      ...shadow("etcdutl", newestOf("3.5").etcdutl),
      /etcdutl: 3\.5\.\d+ here. Install a release of 3.6/,
    );
    await guards.wrongHost(...shadow("etcdctl", "/dev/null"), /etcdctl: (not installed|3\.4\.\d+) here/);
    await guards.wrongHost(
      `mkdir -p ${WORK} && mount -t tmpfs -o size=1m none ${WORK}`,
      `umount ${WORK}`,
      /space: \d MiB/,
    );
    await guards.wrongHost(...edit("s/--name=/--force-new-cluster &/"), /force-new-cluster: it is set/);
    const twin = `${UNITS}/etcd3.service`;
    await guards.wrongHost(
      `cp ${unit} ${twin} && touch /var/run/enabled/etcd3`,
      `rm ${twin}`,
      /each of etcd etcd3 starts n1/,
    );
    await guards.wrongHost(
      "mv /var/run/etcd.pid .",
      "mv etcd.pid /var/run",
      /process: \d+ runs, but etcd did not start it/,
    );
    // The settings were edited after etcd had started, and the runbook was written from them.
    const [move, moveBack] = edit("s|/var/lib/etcd|/var/lib/new|");
    await guards.run(move);
    await operator.writeRunbook();
    await guards.preflightRefuses(/process \d+ has \/var\/lib\/etcd\/member\/snap\/db open/);
    await guards.run(moveBack);
    await operator.writeRunbook();
    // A rebuilt host was given the settings of another.
    await operator.cluster.stopMember(0);
    await guards.wrongHost(
      ...edit("s/=n1 /=n2 /; s|urls=http://10.20.0.1|urls=http://10.20.0.2|"),
      /Are these the settings of another host/,
    );
    if (isRoot)
      expect(await guards.run('setpriv --reuid etcd bash -c "$(declare -f); preflight" 2>&1; true')).toContain(
        "Run this as root",
      );

    await guards.run(`mount -t tmpfs -o size=1m none ${WORK}`);
    await guards.preflightRefuses(/differs from the runbook in: space\./);
    expect(await guards.run("ACCEPT=space preflight")).toMatch(/accepted +space/);
  });

  guardTest("if a fact about a static pod is wrong", plainPods, async (guards) => {
    const { operator } = guards;
    await guards.wrongOptions({
      [`manifest=${MANIFESTS}/etcd.yaml`]: /manifest: \S+etcd-server.yaml here, but \S+etcd.yaml/,
      "unit=etcd": /manifest: \S+etcd-server.yaml here, but etcd in the runbook/,
      "data-dir=/var/lib/other": /data-dir: \/var\/lib\/etcd here/,
    });
    const copy = `${MANIFESTS}/etcd.yaml.bak`;
    await guards.wrongHost(
      `cp ${plainPods.settingsFile} ${copy}`,
      `rm ${copy}`,
      /service: each of .*etcd.yaml.bak.* starts n1/,
    );
    const controlPlane = { form: "static-pods", hosts: [guards.host], prefix: "/registry" } as const;
    await guards.wrongFact(() => ({ controlPlane }), /control-plane-hosts: this host has no manifest or unit/);

    // The kubelet has died, so moving the manifest stops nothing.
    await operator.writeRunbook();
    await operator.preflightAll();
    await operator.follow(operator.steps("Total loss", "Restore the backup"));
    await guards.run("systemctl stop kubelet; PATIENCE=1");
    guards
      .expect(await operator.refusal([operator.step("Total loss", "Stop every member")]))
      .toMatch(/^TIMEOUT: Waited \d+ s for etcd to stop[^]*journalctl -u kubelet/m);
    await guards.refuses("Total loss", /etcd has not stopped: process \d+ runs/, "Replace the old data");
  });

  guardTest("if the backup file is wrong, or a step was left out", plainUnits, async (guards) => {
    const { operator } = guards;
    const { cluster } = operator;
    const path = cluster.hosts.path(WORKSTATION, `${HOME}/${BACKUP}`);
    copyFileSync(path, `${path}.right`);
    const other =
      "etcd --data-dir other --listen-client-urls http://127.0.0.1:1 --advertise-client-urls http://127.0.0.1:1";
    await guards.run(`${other} 2> /dev/null &`, WORKSTATION);
    await cluster.until(
      WORKSTATION,
      "etcdctl --endpoints 127.0.0.1:1 put a b && etcdctl --endpoints 127.0.0.1:1 snapshot save other.db",
    );
    await operator.preflightAll();
    await guards.refuses("Total loss", /No restored copy waits here/, "Stop every member");

    await guards.refuses("Total loss", /The backup was not copied here/, "Restore the backup");
    copyFileSync(cluster.hosts.path(WORKSTATION, `${HOME}/other.db`), path);
    await guards.refuses("Total loss", /The backup is empty or from another cluster/);
    copyFileSync(`${path}.right`, path);
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.with(-1, bytes.at(-1)! ^ 1));
    await guards.refuses("Total loss", /expected sha256/);
    truncateSync(path, 16384);
    await guards.refuses("Total loss", /REFUSED: The backup is (damaged|empty)|snapshot missing hash/);
    copyFileSync(`${path}.right`, path);
    await operator.follow(operator.steps("Total loss", "Copy the backup"));
    await cluster.etcdctl(
      2,
      `put a newer && ${cluster.etcdctlLine(cluster.voters[2]!)} snapshot save ${WORK}/snapshot.db`,
    );
    await guards.refuses("Total loss", /not the file that was copied/, "Restore the backup");

    await operator.follow(operator.steps("Total loss", "Restore the backup"));
    // The file that is left from this restore does not count for another.
    await guards.refuses("Total loss", /not copied here since the last restore/, "Restore the backup");
    await guards.refuses("Total loss", /etcd has not stopped: process \d+/, "Replace the old data");
    await guards.refuses("Total loss", /The old data is not replaced here yet/, "Start every member");
    await cluster.stopMember(0);
    await guards.refuses("Total loss", /The member at \S+ still runs/, "Replace the old data");
    await guards.run("exec 9< /var/lib/etcd/member/snap/db");
    await guards.refuses("Total loss", /has \/var\/lib\/etcd\/member\/snap\/db open/, "Replace the old data");
    await guards.run("exec 9<&-");

    // One member is restored by hand, without the bump.
    const steps = operator.steps("Total loss", "Start every member");
    await operator.follow(steps.slice(0, 2));
    const { actions } = steps[2]!;
    await operator.paste(
      actions.with(2, {
        ...actions[2]!,
        commands: actions[2]!.commands.replace(/--bump-revision=\S+ --mark-compacted/, ""),
      }),
    );
    await operator.follow(steps.slice(3, -1));
    await operator.paste(steps.at(-1)!.actions);
    for (const index of [0, 1, 2]) await cluster.value(index, "before");
    await guards.run("PATIENCE=0");
    guards
      .expect(await operator.refusal([{ ...steps.at(-1)!, actions: steps.at(-1)!.verify }]))
      .toMatch(/10.20.0.3:2379 is at revision 2, and not at 1000000002/);
  });

  guardTest("if a second restore would return to revisions that clients have seen", plainUnits, async (guards) => {
    const { operator, expect } = guards;
    const { cluster } = operator;
    await operator.preflightAll();
    await operator.follow(operator.steps("Total loss"));
    await cluster.etcdctl(0, "put after restore");
    await guards.refuses("Total loss", /Set BUMP=3000000000 on every member/);
    await guards.run(`rm ${WORK}/last-restore`);
    await guards.refuses("Total loss", /Set BUMP=2000000000 on every member/);
    for (const host of operator.allHosts) await guards.run("BUMP=3000000000", host);
    await operator.follow(operator.steps("Total loss"));
    expect(await cluster.etcdctl(2, "get before -w fields")).toContain('"Revision" : 3000000002');
  });

  guardTest("if the survivor or the broken member is wrong", plainUnits, async (guards) => {
    const { operator } = guards;
    const { cluster } = operator;
    await cluster.whileStopped(0, 'cp -a "$data/member" older');
    for (const value of [1, 2, 3]) await cluster.etcdctl(0, `put newer ${value}`);
    await operator.backUpAgain();
    await operator.preflightAll();
    await guards.refuses("Lost quorum", /The cluster has a quorum/);
    await guards.refuses("Lost quorum", /n2 has a quorum/, "Stop the other members");
    await guards.refuses("Lost quorum", /n1 was not chosen as the survivor/, "Make the survivor");
    await guards.refuses("NOSPACE", /no NOSPACE alarm/);

    await cluster.stopMember(2);
    await guards.refuses("Replace a member", /Without n1, the cluster has no quorum/);
    await guards.refuses("Replace a member", /etcd has not stopped/, "Remove it");
    await cluster.stopMember(1);
    await cluster.stopMember(0);
    const become = (commands: string): Promise<string> => guards.run(`rm -rf /var/lib/etcd/member && ${commands}`);
    await guards.run("cp -a /var/lib/etcd/member right");
    await become("true");
    await guards.refuses("Lost quorum", /n1 has no data/);
    await cluster.startMember(0);
    await cluster.until(guards.host, "ls /var/lib/etcd/member/wal/*.wal");
    await guards.refuses("Lost quorum", /database of n1 is empty/);
    await cluster.stopMember(0);
    await become("cp -a older /var/lib/etcd/member");
    await guards.refuses("Lost quorum", /n1 is at revision 2, which is older than the backup at 5/);
    await guards.run(
      "etcd --data-dir other --listen-client-urls http://127.0.0.1:1 --advertise-client-urls http://127.0.0.1:1 2> /dev/null &",
    );
    await cluster.until(
      guards.host,
      "(for n in $(seq 9); do env -u ETCDCTL_ENDPOINTS etcdctl --endpoints 127.0.0.1:1 put a b || exit; done)",
    );
    await guards.run("kill $!; wait");
    await become("cp -a other/member /var/lib/etcd/member");
    await guards.refuses("Lost quorum", /database of n1 is empty or from another cluster/);
    await become("cp -a right /var/lib/etcd/member && seq 10000 > /var/lib/etcd/member/snap/db");
    await guards.refuses("Lost quorum", /^etcdutl: .*\nREFUSED: The database of n1 is empty or corrupt.*\n$/);

    await become("cp -a right /var/lib/etcd/member");
    await operator.follow(operator.steps("Lost quorum", "Stop the other members"));
    await cluster.startMember(1);
    await cluster.until(guards.host, "listens http://10.20.0.2:2380");
    await guards.refuses("Lost quorum", /The member at \S+ still runs/, "Make the survivor");
    await cluster.stopMember(1);
    await operator.follow([operator.step("Lost quorum", "Make the survivor")]);
    // The connection drops before the flag is removed.
    await guards.run("set_setting force-new-cluster true");
    guards.expect(await operator.preflightAll([guards.host])).toMatch(/unfinished +force-new-cluster/);
    await guards.refuses("Lost quorum", /force-new-cluster is still set/, "Clear the alarms");
    const early = operator.step("Lost quorum", "Stop the other members");
    guards
      .expect(await guards.unchanged(() => operator.refusal([{ ...early, actions: early.backOut }])))
      .toMatch(/runs as a new cluster/);
  });

  guardTest("if the member to replace is not the one whose data differs", plainUnits, async (guards) => {
    const { operator, expect } = guards;
    const { cluster } = operator;
    await cluster.etcdctl(0, "put key original-value");
    await cluster.value(2, "key");
    const db = '"$data/member/snap/db"';
    await cluster.whileStopped(
      2,
      `LC_ALL=C sed s/original-value/silently-wrong/g ${db} > changed && cat changed > ${db}`,
    );
    expect(await cluster.value(2, "key")).toBe("silently-wrong");
    // The leader finds it, and raises the alarm.
    for (const index of [0, 1])
      await cluster.whileStopped(
        index,
        `sed -i 's/--name=/--corrupt-check-time=1s &/' ${UNITS}/etcd.service && systemctl daemon-reload`,
      );
    const ids = await cluster.memberList(0);
    await cluster.until(
      guards.host,
      `etcdctl --endpoints 10.20.0.1:2379,10.20.0.2:2379,10.20.0.3:2379 move-leader ${BigInt(ids.find(({ name }) => name === "n1")!.ID).toString(16)}`,
    );
    await operator.triageShows(0, /alarm:CORRUPT/);
    await operator.preflightAll();
    await guards.refuses("Replace a member", /have different data/);
    operator.chosen = 2;
    await guards.refuses("Replace a member", /A majority can be wrong/);
    await guards.run("ACCEPT=majority", operator.allHosts[2]);
    const steps = operator.steps("Replace a member");
    await operator.follow(steps.slice(0, -1));
    // A back-out of the next incident would otherwise bring back the corrupt data.
    for (const title of ["Lost quorum", "Replace a member"])
      await guards.refuses(title, /A recovery is in progress here/);
    await operator.follow(steps.slice(-1));
    await cluster.etcdctl(2, "put writes work");
    expect(await cluster.value(2, "key")).toBe("original-value");
  });
});
