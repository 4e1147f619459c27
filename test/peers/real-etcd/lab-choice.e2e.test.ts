/** Tests how a lab is configured to run real etcd, and the lifetime of its processes. Uses the built quorum-lab. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { QUORUM_LAB, quorumLab, start } from "../../shell/quorum-lab.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

const release = newestOf("3.6");
const WAIT = { timeout: 60_000 };

describe.skipIf(!isBuilt(release) || !existsSync(QUORUM_LAB) || process.platform !== "linux")(
  `lab create --etcd (${needsRelease(release)}; npm run build)`,
  { timeout: 180_000 },
  () => {
    let base: string;
    const env = (): NodeJS.ProcessEnv => ({ ...process.env, XDG_DATA_HOME: base });
    async function run(...args: readonly string[]): Promise<string> {
      const { stdout, stderr } = await quorumLab(args, { cwd: base, env: env() });
      return stdout + stderr;
    }
    const askMember = (lab: string): Promise<string> =>
      run("sh", "--lab", lab, "-c", "etcd --version | grep -q 'Go Version: go' && echo real || echo built-in");

    beforeEach(async () => {
      base = mkdtempSync(join(tmpdir(), "quorum-real-choice-"));
      symlinkSync(release.directory, join(base, "bin"));
      expect(await run("lab", "create", "a", "--members", "1", "--etcd", "bin")).toContain(
        `real etcd ${release.version}`,
      );
    });
    afterEach(() => rmSync(base, { recursive: true, force: true }));

    it("reports an invalid value, and creates no lab", async () => {
      expect(await run("lab", "create", "b", "--etcd", ".")).toContain("has no etcd, etcdctl, etcdutl");
      expect(await run("lab", "create", "b", "--etcd", "m4=bin")).toContain("this lab has no host m4");
      expect(JSON.parse(await run("lab", "list", "--json"))).toMatchObject([{ id: "a", realEtcd: [{ hosts: [] }] }]);
    });

    it("is not carried by a copied directory or a saved lab, even in the place of the original", async () => {
      expect(await askMember("a")).toBe("real\n");
      const lab = join(base, "quorum-lab/labs/a");
      expect(await run("lab", "create", "b", "--etcd", join(lab, "hosts/m1/root"))).toContain("is inside a lab");
      cpSync(lab, join(base, "copy"), { recursive: true });
      expect(await askMember("./copy")).toMatch(/^built-in\nlab: this lab was set up with real etcd, but now runs/);
      expect(await run("lab", "save", "a", "a.lab")).toContain("the copy runs the built-in etcd");
      rmSync(lab, { recursive: true });
      await run("lab", "open", "a.lab");
      expect(await askMember("a")).toMatch(/^built-in\n/);
      expect(await run("lab", "set-etcd", "a", "--etcd", "bin")).toBe(`a now runs real etcd ${release.version}\n`);
    });

    it("does not fall back to another etcd when the directory is missing", async () => {
      rmSync(join(base, "bin"));
      const output = await run("sh", "--lab", "a", "-c", "systemctl start etcd; journalctl -u etcd; etcdctl version");
      expect(output).toContain(`real etcd ${release.version} is no longer in ${join(base, "bin")}`);
      expect(output).toContain("/bin/etcd no longer exists");
      expect(output).toContain("/bin/etcdctl no longer exists");
    });

    it("listens on the host's address only, and exits when the lab is killed", async () => {
      const script = `sed -i '/^listen/s,//[0-9.]*,//0.0.0.0,' /etc/etcd/etcd.conf.yml; systemctl restart etcd
        fault pause m1 >/dev/null
        echo pid $(systemctl show etcd -p MainPID --value) at $(hostname -i); sleep 600`;
      const { child: lab, text } = start(["sh", "--lab", "a", "-c", script], { env: env() });
      onTestFinished(() => void lab.kill("SIGKILL"));
      const printed = /pid (\d+) at (\S+)\n/;
      await expect.poll(() => text.out, WAIT).toMatch(printed);
      const [, pid, address] = printed.exec(text.out)!;
      expect(readFileSync(join(base, "quorum-lab/labs/a/run/m1.etcd.conf.yml"), "utf8")).toContain(
        `"listen-client-urls": "http://${address}:2379"`,
      );
      const commandLine = (): string => {
        try {
          return readFileSync(`/proc/${pid}/cmdline`, "utf8");
        } catch {
          return "";
        }
      };
      expect(commandLine()).toContain(join(base, "bin/etcd"));
      lab.kill("SIGKILL");
      await expect.poll(commandLine, WAIT).toBe("");
    });
  },
);
