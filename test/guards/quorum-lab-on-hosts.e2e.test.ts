/** `quorum-lab` on a lab's host works as it does outside, but only on that host's files and with its user's permissions. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { missing, needs, sh, start } from "../shell/quorum-lab.ts";

const directory = realpathSync(mkdtempSync(join(tmpdir(), "quorum-on-hosts-")));
const [lab, outside] = [join(directory, "real-lab"), join(directory, "outside")];
const UP = "../".repeat(30);
const LOG = '{"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch"}\n';
const leaseOf = (day: number): string =>
  JSON.stringify({
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name: "b", namespace: "a" },
    spec: { holderIdentity: "c", renewTime: `2026-01-0${day}T00:00:00.000000Z` },
  });

const LINES = {
  piped: "cat own.log | quorum-lab diagnose -",
  substituted: "quorum-lab diagnose <(cat own.log)",
  found: "quorum-lab diagnose",
  salvaged:
    "ln -s /var/lib/etcd data; quorum-lab salvage data -o 'a b.db' && gzip < 'a b.db' | quorum-lab backup check -",
  remembered: `mkdir nightly; cp 'a b.db' nightly; quorum-lab backup check nightly > /dev/null &&
    cat ~/.local/share/quorum-lab/remembered-backups/*`,
  outsideLogs: `mkdir logs; ln -s ${outside}/etcd.log logs/a.log; ln -s ${UP}${outside} logs/b
    quorum-lab diagnose logs logs/a.log ${outside}/etcd.log ${UP}${outside}/etcd.log`,
  outsideData: `mkdir -p d/member/snap e/member; ln -s ${UP}${outside}/db d/member/snap/db; ln -s ${UP}${outside} e/member/snap
    quorum-lab salvage d -o d.db || quorum-lab salvage e -o e.db || quorum-lab backup check d`,
  history: `quorum-lab backup history data --json | jq -r '.entries[].key'; quorum-lab backup get data key --revision 2
    quorum-lab backup diff own.db 'a b.db'`,
  outsideBackups: `ln -s ${UP}${outside}/db linked.db
    quorum-lab backup get ${outside}/db key; quorum-lab backup extract ${UP}${outside}/db key
    quorum-lab backup diff own.db linked.db; quorum-lab backup history linked.db
    quorum-lab backup get data key --revision 2 --older-snapshot ${outside}/db`,
  outsideOutput: `ln -s ${UP}${outside} out; ln -s ${UP}${outside}/new.db dangling
    quorum-lab salvage data -o out/new.db || quorum-lab salvage data -o dangling`,
  outsideScript: "quorum-lab backup undo data --change 2 --delete-created -o out/undo.sh",
  variables: `gzip < 'a b.db' | TMPDIR=${outside} NODE_OPTIONS=--require=${outside}/code.js QUORUM_LAB_ROOT= quorum-lab backup check -`,
  unreadable: "sudo -u nobody quorum-lab diagnose /var/lib/etcd",
  unwritable:
    "cp -r /var/lib/etcd /tmp/data; chown -R nobody /tmp/data; sudo -u nobody quorum-lab salvage /tmp/data -o /etc/a.db",
  owned: "sudo -u nobody quorum-lab salvage /tmp/data -o /tmp/a.db > /dev/null; stat -c '%U %a' /tmp/a.db; ls -A /tmp",
  zones: `systemctl start etcd; for lease in '${leaseOf(1)}' '${leaseOf(2)}'; do etcdctl put /registry/leases/a/b "$lease"; done
    systemctl stop etcd
    for zone in Asia/Tokyo :/usr/share/zoneinfo/Asia/Tokyo; do TZ=$zone quorum-lab backup history data --prefix /registry; done`,
  others: "quorum-lab sh -c true || quorum-lab backup serve 'a b.db' || quorum-lab backup rehearse 'a b.db'",
};

afterAll(() => rmSync(directory, { recursive: true, force: true }));

describe.skipIf(missing.length > 0)(`quorum-lab on a host${needs}`, { timeout: 120_000 }, () => {
  /** The output of each line, followed by its exit code. */
  let said: Record<keyof typeof LINES, string>;

  beforeAll(async () => {
    await sh(
      `etcdctl put key value; etcdctl snapshot save own.db; cat > own.log <<'E'\n${LOG}E\n`,
      "--lab",
      lab,
      "--members",
      "1",
    );
    mkdirSync(outside);
    copyFileSync(join(lab, "hosts/m1/root/own.db"), join(outside, "db"));
    writeFileSync(join(outside, "etcd.log"), LOG);
    writeFileSync(join(outside, "code.js"), 'require("fs").writeFileSync(__dirname + "/loaded", "")');
    const script = Object.values(LINES).map((line) => `{ ${line}; } 2>&1; echo "exit $?"; echo ====\n`);
    const parts = (await sh(`systemctl stop etcd\n${script.join("")}`, "--lab", lab)).out.split("====\n");
    said = Object.fromEntries(Object.keys(LINES).map((name, at) => [name, parts[at]])) as typeof said;
  }, 600_000);

  it("prints what it prints outside", async () => {
    const { child, finished } = start(["diagnose", "-"]);
    child.stdin.end(LOG);
    expect(said.piped).toBe(`${(await finished).out}exit 1\n`);
    expect(said.substituted).toContain("wal-corrupt");
  });

  it("examines the lab's host, and not the real computer", () => {
    expect(said.found).toMatch(/^m1, etcd: The unit etcd.service is stopped/);
    expect(said.found).toMatch(/\/var\/lib\/etcd: etcd will start[^]*exit 1\n$/);
  });

  it("remembers a directory of backups in the home directory of the host's user", () => {
    expect(said.remembered).toMatch(/"directory":"\/root\/nightly"[^]*exit 0\n$/);
  });

  it("salvages and checks with the host's paths, and shows no real one", () => {
    expect(said.salvaged).toMatch(/^Exact up to revision 2[^]*backup check 'a b.db'[^]*Will restore[^]*exit 0\n$/);
    expect(Object.values(said).join("")).not.toMatch(/real-lab|quorum-lab\.js/);
  });

  it("reads and writes nothing outside the host, by a path, a link or a variable", () => {
    expect(said.outsideLogs).toMatch(/exit 2\n$/);
    expect(said.outsideData).toMatch(/exit 1\n$/);
    expect(said.outsideOutput).toContain("no such file");
    expect(said.outsideScript).toContain("cannot write out/undo.sh: no such file");
    expect(said.variables).toContain(`cannot unpack it in ${outside}: no such file`);
    expect(readdirSync(outside).sort()).toEqual(["code.js", "db", "etcd.log"]);
  });

  it("reads the history of the host's data directory, and no backup outside the host", () => {
    expect(said.history).toMatch(/^key\nKEY .*\nkey +2 +2 .*\nRestoring own.db would lose nothing[^]*exit 0\n$/);
    expect(said.outsideBackups.match(/no such file/g)).toHaveLength(5);
  });

  it("uses the shell's time zone, unless TZ names a file", () => {
    expect(said.zones.match(/(?<=shown in )UTC[+:\d]*/g)).toEqual(["UTC+09:00", "UTC"]);
  });

  it("has the permissions of its user", () => {
    expect(said.unreadable).toMatch(/permission denied[^]*exit 2\n$/);
    expect(said.unwritable).toMatch(/\/etc\/a.db.*permission denied[^]*exit 1\n$/);
    expect(existsSync(join(lab, "hosts/m1/etc/a.db"))).toBe(false);
    expect(said.owned).toBe("nobody 600\na.db\ndata\nexit 0\n");
  });

  it("refuses the commands that start programs or open ports", () => {
    expect(said.others).toMatch(/(has only diagnose[^]*){3}exit 2\n$/);
  });
});
