/** Breaks real etcd, diagnoses its log, and follows the printed fix. directories.test.ts does that for damaged files. */
import { chmodSync, copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { CertificateAuthority, newPrivateKey, validity } from "../../core/base/tls/certificate-authority.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { leaveToNightly } from "../nightly.ts";
import { ALL_FIXES, followFix, inBash } from "./follow-fix.ts";
import { LogScenario } from "./log-scenario.ts";
import { databasePath, REAL_VERSIONS } from "./real-members.ts";

/** One release for each log format. */
const VERSIONS = REAL_VERSIONS.filter(({ minor }) => ALL_FIXES || ["3.4", "3.7"].includes(minor));
/** Reserved for documentation, so no host has it. etcd only tries to listen on it. */
const ABSENT_ADDRESS = "--listen-peer-urls=http://192.0.2.1:2380";
const EXISTING = "--initial-cluster-state=existing";
const NOBODY = 65_534;

async function wipe({ member }: LogScenario): Promise<void> {
  await member.stop();
  rmSync(member.dataDir, { recursive: true });
}

async function remove({ cluster, first }: LogScenario, id: string): Promise<void> {
  expect(await inBash(cluster, `etcdctl --endpoints=${first.clientUrl} member remove ${id}`)).toMatchObject({
    code: 0,
  });
}

if (!ALL_FIXES) leaveToNightly("fixes", "the logs of real etcd 3.5 and 3.6");

for (const version of VERSIONS)
  describe.skipIf(!version.installed).concurrent(`the log of real etcd ${version.minor}`, () => {
    const scenario = (title: string, size: number, test: (scenario: LogScenario) => Promise<void>): void =>
      it(title, () => LogScenario.run(version, size, test));

    scenario("a member that lost its data, and one that was removed", 3, async (s) => {
      for (const member of s.cluster.members) await s.recovered(member);
      await s.cluster.lead(s.first);
      await s.member.puts([["acknowledged", "1"]]);
      const MEMBER_ID = await s.member.id();
      await wipe(s);
      await s.restart();
      await s.member.ended();
      const { fix, members } = await s.cause("member-data-lost");
      if (version.minor !== "3.4") expect(members).toEqual(["m3"]);
      await followFix(s.cluster, s.member, s.filled(fix, { MEMBER_ID }), s.flags);
      await s.recovered();

      const id = await s.member.id();
      await s.member.stop();
      await remove(s, id);
      await s.restart();
      const removed = await s.cause("member-removed");
      const rejection = await vi.waitFor(
        () => /^.*(it was removed|from removed member).*$/m.exec(s.first.output + s.cluster.members[1]!.output)![0],
        { timeout: 60_000 },
      );
      const [seenByPeer] = (await diagnose([{ name: "log", text: rejection }])).causes;
      expect(seenByPeer).toMatchObject({ id: "removed-peer", members: [id] });
      expect(await s.follow(seenByPeer!.fix, { CLIENT_URL: s.first.clientUrl })).not.toContain(id);
      await followFix(s.cluster, s.member, s.filled(removed.fix), s.flags);
      await s.recovered();
      await s.recovered(s.first);
    });

    scenario("an empty member that rejoins, and one that was not added", 3, async (s) => {
      await s.cluster.lead(s.first);
      await s.member.puts([["acknowledged", "1"]]);
      const id = await s.member.id();
      await wipe(s);
      await s.restart(EXISTING);
      const lost = await s.cause("member-data-lost");
      expect(lost.evidence[0]!.text).toContain("tocommit");
      await s.follow(
        lost.fix.filter(({ command }) => command.endsWith(`member remove ${id}`) || command.includes("mv ")),
      );
      await s.restart(EXISTING);
      const { fix } = await s.cause("member-not-added");
      expect(await s.follow(fix.slice(0, 1))).toMatch(/"Revision" : 3\n.*, m1, /s);
      await followFix(s.cluster, s.member, s.filled(fix), s.flags);
      await s.recovered();
    });

    scenario("a member that formed a cluster of its own, and a new address", 3, async (s) => {
      const MEMBER_ID = await s.member.id();
      await wipe(s);
      await s.restart(`--initial-cluster=m3=${s.member.peerUrl}`);
      await s.member.healthy();
      await s.first.healthy();
      const { fix } = await s.cause("cluster-id-mismatch", s.first);
      const emptied = await s.cause("member-data-lost");
      const rejoin = emptied.fix.filter(({ when }) => when === "If the other members have the data and a quorum");
      expect(new Set((await s.follow(fix.slice(0, 1))).match(/"ClusterID" : \d+/g)).size).toBe(2);
      await followFix(s.cluster, s.member, s.filled(rejoin, { MEMBER_ID }), s.flags);
      await s.recovered();
      await s.recovered(s.first);

      await s.restart(ABSENT_ADDRESS);
      const NEW_PEER_URL = s.member.peerUrl.replace("127.0.0.1", "127.0.0.2");
      await s.follow((await s.cause("address-changed")).fix.slice(0, -1), { NEW_PEER_URL });
      await s.restart(`--listen-peer-urls=${NEW_PEER_URL}`, `--initial-advertise-peer-urls=${NEW_PEER_URL}`);
      await s.recovered();
    });

    scenario("a stopped peer, and no quorum", 3, async (s) => {
      const id = await s.first.id();
      await s.first.stop();
      await s.restart();
      await s.member.healthy();
      const unreachable = await s.cause("peer-unreachable");
      expect(unreachable.members).toEqual([id]);
      const second = s.cluster.members[1]!;
      await second.stop();
      const { fix } = await s.cause("no-quorum");
      expect(fix[0]!.text).toContain("A refused connection");
      for (const member of [s.first, second]) await member.start(s.cluster.initialCluster, "new", s.flags);
      for (const member of s.cluster.members) await s.recovered(member);
      await s.follow([...fix, ...unreachable.fix]);

      for (const member of s.cluster.members) await member.stop();
      await s.restart();
      const reset = (await s.cause("no-quorum")).fix.find(({ text }) => text.startsWith("Give the survivor"))!;
      await s.restart(/--force-new-cluster/.exec(reset.text)![0]);
      await s.recovered();
    });

    scenario("a member with other data", 3, async (s) => {
      const MEMBER_ID = await s.member.id();
      // etcd 3.4 compares itself only with the members in its Raft snapshot.
      await s.restart("--snapshot-count=1");
      await s.member.healthy();
      await s.member.puts([["changed", "the-right-value"]]);
      await s.member.stop("SIGTERM");
      const path = databasePath(s.member.dataDir);
      writeFileSync(path, readFileSync(path, "latin1").replaceAll("the-right", "the-wrong"), "latin1");
      await s.restart(
        version.minor < "3.6" ? "--experimental-initial-corrupt-check" : "--feature-gates=InitialCorruptCheck=true",
      );
      await s.member.ended();
      await followFix(s.cluster, s.member, s.filled((await s.cause("data-inconsistent")).fix, { MEMBER_ID }), s.flags);
      await s.recovered();
      expect(await s.member.ctl("get", "changed")).toContain("the-right-value");
    });

    scenario("NOSPACE", 1, async (s) => {
      await s.restart("--quota-backend-bytes=1000000");
      await s.member.healthy();
      const put = (): Promise<void> => s.member.puts([["private-key-name", "x".repeat(100_000)]]);
      await vi.waitFor(() => expect(put()).rejects.toThrow("space exceeded"), { timeout: 60_000, interval: 10 });
      await expect(put()).rejects.toThrow("space exceeded");
      // Up to 3.5, etcd logs the alarm. Later releases log the failed health check.
      await fetch(`${s.member.clientUrl}/health`);
      const cause = await s.cause("nospace");
      expect(JSON.stringify(cause)).not.toContain("private-key-name");
      await s.follow(cause.fix);
      await put();
      await s.recovered();
    });

    scenario("a single member with wrong settings", 1, async (s) => {
      const empty = `--data-dir=${s.member.dataDir}.empty`;
      const { peerUrl } = await s.cluster.add("never-started");
      for (const [id, ...flags] of [
        ["invalid-configuration", "--no-such-flag"],
        ["initial-cluster-mismatch", empty, `--initial-cluster=other=${s.member.peerUrl}`],
        ["invalid-configuration", "--election-timeout=1"],
        ["join-failed", empty, EXISTING],
        [
          "certificate-unreadable",
          `--listen-peer-urls=${peerUrl.replace("http", "https")}`,
          "--peer-cert-file=a.crt",
          "--peer-key-file=a.key",
        ],
      ]) {
        await s.restart(...flags);
        await s.member.ended();
        await s.cause(id!);
      }
      await s.restart(ABSENT_ADDRESS);
      const { fix } = await s.cause("address-changed");
      await s.restart(`--listen-peer-urls=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`);
      await s.recovered();
      await s.follow(fix, { NEW_PEER_URL: peerUrl });
      expect(await s.member.ctl("member", "list")).toContain(peerUrl);
    });

    const older = REAL_VERSIONS.find(({ minor, installed }) => installed && minor === "3.5");
    if (older !== undefined && version.minor === "3.7")
      scenario("an older release on newer data", 1, async (s) => {
        await s.member.stop("SIGTERM");
        const member = await s.cluster.add("m1", { real: older.etcd, like: s.member });
        await member.start("", "new");
        await member.ended();
        await s.cause("version-mismatch", member);
        await s.restart();
        await s.recovered();
      });

    scenario("a second process on the same port or directory, and a stuck learner", 1, async (s) => {
      const second = await s.cluster.add("second", { real: version.etcd });
      await second.start("", "new", [...s.flags, `--listen-peer-urls=${s.member.peerUrl}`]);
      expect(await s.follow((await s.cause("address-in-use", second)).fix)).toContain(`pid=${s.member.pid},`);
      await second.ended();
      await second.start("", "new", [...s.flags, `--data-dir=${s.member.dataDir}`]);
      expect(await s.follow((await s.cause("data-directory-locked", second)).fix)).toContain(
        databasePath(s.member.dataDir),
      );
      await second.stop();

      const add = (url: string): Promise<string> =>
        s.member.ctl("member", "add", "x", "--learner", `--peer-urls=${url}`);
      const MEMBER_ID = /Member +(\w+)/.exec(await add(second.peerUrl))![1]!;
      second.output = await add(second.clientUrl).catch(String);
      await s.follow((await s.cause("learner-stuck", second)).fix, { MEMBER_ID });
      await add(second.clientUrl);
    });

    scenario("files that etcd may not use", 1, async (s) => {
      await s.member.stop();
      // Root may use any file, so it runs a copy of etcd as another user.
      const [copy, wrapper] = [join(s.cluster.directory, "copy"), join(s.cluster.directory, "as-user")];
      const user = process.getuid!() || NOBODY;
      copyFileSync(version.etcd, copy);
      writeFileSync(wrapper, `#!/bin/sh\nexec setpriv --reuid=${user} ${copy} "$@"\n`, { mode: 0o755 });
      chmodSync(s.cluster.directory, 0o755);
      const member = await s.cluster.add("m1", { real: wrapper, like: s.member });
      for (const path of [member.dataDir, databasePath(member.dataDir)]) {
        await member.stop();
        chmodSync(path, 0o500);
        await member.start("", "new", s.flags);
        await member.ended();
        await s.follow((await s.cause("permission-denied", member)).fix.slice(0, -1), { ETCD_USER: String(user) });
        await member.start("", "new", s.flags);
        await s.recovered(member);
      }
    });

    scenario("peer certificates that are expired, for another address, or from another CA", 2, async (s) => {
      const now = new Date();
      const [ca, other] = ["ca", "other"].map((name) => CertificateAuthority.make(name, now, 1));
      const key = newPrivateKey();
      const write = (name: string, text: string): void => writeFileSync(join(s.cluster.directory, name), text);
      const request = {
        name: "peer",
        publicKey: key.publicKey,
        hosts: ["127.0.0.1"],
        usages: ["server", "client"] as const,
        ...validity(now, 1),
      };
      // With TLS, the members form a new cluster in other directories, which in one log would be a loss of data.
      for (const member of s.cluster.members) await member.stop();
      s.member.output = "";
      write("ca.crt", ca!.certificate);
      write("peer.key", key.pem);
      const startWith = async (certificate: string): Promise<void> => {
        for (const member of s.cluster.members) await member.stop();
        write("peer.crt", certificate);
        for (const member of s.cluster.members) {
          const urls = [
            `--listen-peer-urls=${member.peerUrl}`,
            `--initial-advertise-peer-urls=${member.peerUrl}`,
            `--initial-cluster=${s.cluster.initialCluster}`,
          ];
          const files = [
            `--data-dir=${member.dataDir}.tls`,
            "--peer-cert-file=peer.crt",
            "--peer-key-file=peer.key",
            "--peer-trusted-ca-file=ca.crt",
          ];
          await member.start("", "new", [
            ...s.flags,
            ...files,
            ...urls.map((flag) => flag.replaceAll("http:", "https:")),
          ]);
        }
      };
      for (const [id, certificate, shown] of [
        ["certificate-expired", ca!.issue({ ...request, ...validity(new Date("2020-06-01"), 1) }), "notAfter=Jun  2"],
        ["certificate-name-mismatch", ca!.issue({ ...request, hosts: ["127.0.0.9"] }), "IP Address:127.0.0.9"],
        ["certificate-rejected", other!.issue(request), "other"],
      ] as const) {
        await startWith(certificate);
        const { fix } = await s.cause(id);
        expect(await s.follow(fix.slice(0, -1))).toContain(shown);
        await startWith(ca!.issue(request));
        for (const member of s.cluster.members) await member.ready();
        await s.follow(fix.slice(-1));
        await s.causes([]);
      }
    });
  });
