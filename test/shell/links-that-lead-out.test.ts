/**
 * Checks that a symlink on a host that names a real directory of the user's computer resolves inside the host,
 * whichever program follows it.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { missing, needs, sh } from "./quorum-lab.ts";

const SECRET = "of-the-users-machine";
const UP = "../../../../../../../../../../../../../../../..";

/** Commands that read `out`, a link to the directory, and `f`, a link to a file in it. */
const READERS = [
  "cat f out/secret; cat < f; head f; tail f; tac f; sort f; rev f | rev; nl f; od -c f; base64 f | base64 -d; strings f; dd if=f",
  "jq -R . f; jq -n --rawfile a f '$a'; yq . f; yq -p ini . f",
  'grep -r . out; grep -R . .; sed p f; awk 1 f; diff -r out /etc; . ./f; mapfile -t a < f; echo "$(<f) ${a[*]}"',
  "find -L . -type f -exec cat {} +; cp -rL out c1; cp -r out/ c2; cp f c3; install f c4; ln -L f c5; rsync -aL out/ c6; cat c1/* c2/* c3 c4 c5 c6/*",
  'tar -chf a.tar out f; tar -xOf a.tar; gzip -c f | zcat; split f part; cat part*; for x in out/*; do cat "$x"; done; openssl enc -base64 -in f',
] as const;
const WRITERS = [
  "echo new > f; echo new > out/a; touch out/b; mkdir out/c; cp /etc/hostname out/d; mv /etc/hostname out/e; tee out/g < /dev/null; truncate -s 0 out/secret",
  'echo 1 | tee g > h; cp -P f g.bak; sed -i.bak s/1/2/ g; sed -i"out/*" s/1/2/ h; sed -i"$(readlink out)/*" s/1/2/ g',
  "mkdir -p s/out; echo 1 | tee s/r > s/out/b; mkdir t; cp -P out t; cp -P f t/r; rsync -a --delete s/ t; cp -P f b.db.part; etcdctl snapshot save b.db",
  "sed -i s/o/x/ out/secret; tar -cf t.tar -C /etc hosts; tar -xf t.tar -C out; split /etc/hosts out/h; mktemp out/XXXX; dd if=/etc/hosts of=out/i",
  'mkdir -p u/out v; echo 1 > u/out/secret; cp -P out v; rsync -aR out/secret v; rsync -ab --backup-dir=../out u/ v; rsync -aI --inplace --link-dest="$PWD" u/ w',
  "yq -i .a=1 f; unlink out/secret; openssl base64 -in /etc/hosts -out out/j",
  "chmod -R 777 out/; find -L . -name 'secret' -delete; find out/ -delete; rm -rf out/sub out/* out/",
] as const;
/** Runs after the writers, which have deleted the host's own copy of the file. */
const KUBECTL = `echo '{current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: "https://m1", certificate-authority: f}}]}' > k
kubectl --kubeconfig k get nodes`;

describe.skipIf(missing.length > 0)(`a link that points outside the host${needs}`, { timeout: 90_000 }, () => {
  it.each([
    ["an absolute link", ""],
    ["a relative link", UP],
  ])("%s stays inside", async (_, start) => {
    const outside = realpathSync(mkdtempSync(join(tmpdir(), "quorum-outside-")));
    try {
      mkdirSync(join(outside, "sub"));
      for (const name of ["secret", "sub/secret"]) writeFileSync(join(outside, name), `${SECRET}\n`);
      // The host has a directory with the same path, so that the links resolve.
      const own = `mkdir -p ${outside}/sub; echo inside | tee ${outside}/secret > ${outside}/sub/secret`;
      const lines = [
        own,
        `ln -s ${start}${outside} out; ln -s ${start}${outside}/secret f`,
        "cat f",
        ...READERS,
        ...WRITERS,
        KUBECTL,
      ];
      const { out, err } = await sh(`${lines.join("\n")}\n`, "--members", "1");
      expect(out).toMatch(/^inside\n/);
      expect(err).toContain("unable to read certificate-authority f");
      expect(out + err).not.toContain(SECRET);
      expect(readdirSync(outside, { recursive: true }).map(String).sort()).toEqual(["secret", "sub", "sub/secret"]);
      for (const name of ["secret", "sub/secret"])
        expect(readFileSync(join(outside, name), "utf8")).toBe(`${SECRET}\n`);
    } finally {
      rmSync(outside, { recursive: true, force: true });
    }
  });

  it("inside a data-dir stays inside", async () => {
    const outside = realpathSync(mkdtempSync(join(tmpdir(), "quorum-outside-")));
    try {
      const directories = ["fixtures", "member"];
      for (const name of directories) mkdirSync(join(outside, name));
      const up = `${UP}${outside}`;
      const { out, err, code } = await sh(
        `set -e
        mkdir -p ${outside}/{${directories.join(",")}}
        etcdctl put a kept
        systemctl stop etcd
        mv /var/lib/etcd/member/* ${outside}/member
        rmdir /var/lib/etcd/member
        ln -s ${up}/member ${up}/fixtures /var/lib/etcd
        etcdutl defrag --data-dir /var/lib/etcd
        echo 'peer-transport-security: {auto-tls: true}' >> /etc/etcd/etcd.conf.yml
        systemctl start etcd
        etcdctl get a --print-value-only
        ls ${outside}/fixtures/peer\n`,
        "--members",
        "1",
      );
      expect(readdirSync(outside, { recursive: true }).map(String).sort()).toEqual(directories);
      expect([code, out], err).toEqual([0, expect.stringContaining("kept\ncert.pem\nkey.pem\n")]);
    } finally {
      rmSync(outside, { recursive: true, force: true });
    }
  });
});

describe.skipIf(missing.length > 0)(`a link to an older snapshot${needs}`, { timeout: 90_000 }, () => {
  it("is replaced when a snapshot is saved under its name, and the older snapshot is kept", async () => {
    const { out } = await sh(
      "echo old > old.db; ln -s old.db latest.db; etcdctl snapshot save latest.db >&2; cat old.db; stat -c %F latest.db\n",
      "--members",
      "1",
    );
    expect(out).toBe("old\nregular file\n");
  });
});
