/**
 * Users and permissions on a host. These cannot be compared with real bash, which would need extra users on the
 * computer that runs the tests.
 */
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { statSync as hostStat } from "../base/platform/permissions/fs.ts";
import { openOwners } from "../hosts/files/host-owners.ts";
import { HostTree } from "../hosts/files/host-tree.ts";
import { Accounts, ALL_ROOT } from "./accounts.ts";
import { runLines, smallWorld, type SmallWorld } from "./testing/small-world.ts";

let world: SmallWorld;
const output = async (script: string): Promise<string> =>
  (await runLines(world, "cd /tmp; exec 2>&1", script)).out.trimEnd();

beforeEach(async () => {
  world = smallWorld();
  await output(
    "useradd -r etcd; useradd -m ann; mkdir d; echo x > d/f; chown -R etcd: d; echo s > secret; chmod 640 secret; mkdir -m 700 shut; touch shut/f",
  );
});
afterEach(() => world.remove());

it.each([
  ["stat -c '%U:%G %u' d/f secret", "etcd:etcd 998\nroot:root 0"],
  ["chown ann:7 secret; ls -l d/f secret | cut -c1-22", "-rw-r--r-- 1 etcd etcd\n-rw-r----- 1 ann     7"],
  ["find . -user etcd -printf '%u %G %p\\n'; chown 5 secret; find . -nouser", "etcd 998 ./d\netcd 998 ./d/f\n./secret"],
  ["tar cf - d/f | tar tvf - | cut -d' ' -f2", "etcd/etcd"],
  [
    "chown -v ann d; chown bob d; chgrp bob d",
    "changed ownership of 'd' from etcd to ann\nchown: invalid user: ‘bob’\nchgrp: invalid group: ‘bob’",
  ],
  ["ln -s ../secret d/l; chown -R ann d; stat -c %U d/l secret", "ann\nroot"],
  ["mv d e; mkdir d; touch d/f; stat -c %U e/f d/f", "etcd\nroot"],
  ["mv secret d/f; stat -c %U d/f", "root"],
  ["cp -a d a; cp -r d r; cp secret d/f; stat -c '%U %a' a/f r/f d/f", "etcd 644\nroot 644\netcd 644"],
  ["sed -i s/x/y/ d/f; gzip d/f; install -d -o ann -g etcd i; stat -c %U:%G d/f.gz i", "etcd:etcd\nann:etcd"],
  ["tar cf t d; rm -r d; tar xf t; stat -c %U d d/f; rm -r d; tar xof t; stat -c %U d/f", "etcd\netcd\nroot"],
  ["ssh m2 useradd -u 50 etcd; rsync -a d m2:/tmp/; scp -qr d m2:/tmp/s; ssh m2 stat -c %u /tmp/d/f /tmp/s/f", "50\n0"],
  [
    "su ann -c 'mkdir -p a/b; echo $UID > a/b/c; whoami; sudo whoami; cat a/b/c'; find a ! -user ann",
    "ann\nroot\n1000",
  ],
  ["chmod 2777 d; sudo -u ann touch d/g; stat -c %U:%G d/g", "ann:etcd"],
  ["chgrp etcd secret; usermod -aG etcd ann; sudo -u ann cat secret; id -Gn ann", "s\nann etcd"],
  ["su ann -c 'for t in -r -w -O; do test $t d/f; echo $?; done'", "0\n1\n1"],
  ["su ann -c 'test -L shut/f; echo $?; kill -0 100'", "1\nbash: line 1: kill: (100) - Operation not permitted"],
  ["su ann -c 'ps -o user=,args=' | grep -c '^ann '", "1"],
])("%s", async (script, expected) => expect(await output(script)).toBe(expected));

it.each([
  ["cat secret", "cat: secret: Permission denied"],
  ["grep s secret", "grep: secret: Permission denied"],
  ["head secret", "head: cannot open 'secret' for reading: Permission denied"],
  ["cp secret mine", "cp: cannot open 'secret' for reading: Permission denied"],
  ["echo y > d/f", "bash: line 1: d/f: Permission denied"],
  ["cd shut", "bash: line 1: cd: shut: Permission denied"],
  ["ls shut", "ls: cannot open directory 'shut': Permission denied"],
  ["ls shut/f", "ls: cannot access 'shut/f': Permission denied"],
  ["find shut -type f", "find: ‘shut’: Permission denied"],
  ["find d/f -delete", "find: cannot delete ‘d/f’: Permission denied"],
  ["mkdir /etc/x", "mkdir: cannot create directory ‘/etc/x’: Permission denied"],
  ["mv d/f g", "mv: cannot move 'd/f' to 'g': Permission denied"],
  ["rm -f secret", "rm: cannot remove 'secret': Operation not permitted"],
  ["chmod 777 d", "chmod: changing permissions of 'd': Operation not permitted"],
  ["chown ann d", "chown: changing ownership of 'd': Operation not permitted"],
  ["crontab secret", "secret: Permission denied"],
  ["diff shut/f d/f", "diff: shut/f: Permission denied"],
  ["less shut/f", "shut/f: Permission denied"],
  ["strings secret", "strings: secret: Permission denied"],
  ["scp shut/f m2:", "scp: shut/f: Permission denied"],
  ["systemctl stop etcd", "Failed to stop etcd.service: Access denied"],
])("another user may not: %s", async (line, expected) =>
  expect(await output(`su ann -c '${line}' || echo failed`)).toBe(`${expected}\nfailed`),
);

it("keeps every file readable and writable for the user who runs the lab", async () => {
  expect(await output("chmod 0 d/f; chmod 100 d; echo y >> d/f; stat -c %a d d/f")).toBe("100\n0");
  const [directory, file] = ["/tmp/d", "/tmp/d/f"].map((name) => statSync(world.host("m1")!.files.real(name)));
  expect([directory!.mode & 0o700, file!.mode & 0o600, file!.uid]).toEqual([
    0o700,
    0o600,
    statSync(world.directory).uid,
  ]);
});

it("keeps the owners in a copy, whose log is compacted and may be truncated", async () => {
  await output("chown ann d/f; chmod 400 d/f");
  for (const end of ["", ".owners"])
    cpSync(join(world.directory, `m1${end}`), join(world.directory, `copy${end}`), { recursive: true });
  const [tree, log] = [new HostTree(join(world.directory, "copy")), join(world.directory, "copy.owners")];
  appendFileSync(log, '\n["/tmp/d/f",{"ui');
  const owners = openOwners(tree, log);
  expect(hostStat(tree.real("/tmp/d/f"))).toMatchObject({ uid: 1000, gid: 998, mode: 0o100400 });
  expect(readFileSync(log, "utf8").match(/d\/f/g)).toHaveLength(1);
  owners.close();
});

it.each([
  ["/etc/passwd", "etcd:x:998:998::/:/bin/sh\n", true],
  ["/etc/systemd/system/etcd.service", "[Service]\nUser=etcd\n", true],
  ["/etc/cron.d/backup", "0 * * * * etcd /backup.sh\n", true],
  ["/etc/cron.d/backup", "0 * * * * root /backup.sh\n", false],
])("on a host stored without owners, whose %s contains %j, everything runs as root: %s", (file, text, asRoot) => {
  const root = join(world.directory, "old");
  mkdirSync(dirname(root + file), { recursive: true });
  writeFileSync(root + file, text);
  const tree = new HostTree(root);
  openOwners(tree, `${root}.owners`).close();
  expect([existsSync(root + ALL_ROOT), new Accounts(tree).login("etcd")?.uid]).toEqual([
    asRoot,
    asRoot ? 0 : undefined,
  ]);
});
