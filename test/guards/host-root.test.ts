/** Paths that come from URLs and defaults are paths on the host. */
import { once } from "node:events";
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it, onTestFinished } from "vitest";
import { sh, start } from "../shell/quorum-lab.ts";

function directory(): string {
  const made = mkdtempSync(join(tmpdir(), "ql-"));
  onTestFinished(() => rmSync(made, { recursive: true }));
  return made;
}

const PORTS = "--listen-peer-urls http://localhost:3380 --advertise-client-urls http://localhost:3379";
const untilHealthy = (url: string): string =>
  `until etcdctl --endpoints ${url} endpoint health > /dev/null 2>&1; do kill -0 $! || exit; sleep 0.1; done`;

describe("a lab", () => {
  it("does not delete the file that a saved lab names in a listen URL", async () => {
    const [outside, labs] = [directory(), directory()];
    const run = (...args: string[]) => start([...args, "--labs", labs]).finished;
    await run("lab", "create", "gift", "--template", "single");
    const edit = `sed -i 's|^listen-client-urls: .*|&,unix://${outside}/file|' /etc/etcd/etcd.conf.yml`;
    await run("sh", "--lab", "gift", "-c", `mkdir -p ${outside}; ${edit}`);
    await run("lab", "save", "gift", join(labs, "gift.qlab"));
    writeFileSync(join(outside, "file"), "precious");
    await run("lab", "open", join(labs, "gift.qlab"), "opened");
    const { out } = await run("sh", "--lab", "opened", "-c", `ls ${outside}`);
    expect([out, readFileSync(join(outside, "file"), "utf8")]).toEqual(["file\n", "precious"]);
  });

  it("creates the default data directory on the host, whatever the member's name", async () => {
    const outside = directory();
    const script = `etcd --name ${outside}/made --listen-client-urls http://localhost:3379 ${PORTS} 2> /dev/null &
${untilHealthy("localhost:3379")}; ls ${outside}/made.etcd`;
    expect((await sh(script, "--members", "1")).out).toBe("member\n");
    expect(readdirSync(outside)).toEqual([]);
  });

  it("does not connect to a Unix socket of the computer", async () => {
    const path = join(directory(), "mock.sock");
    let connections = 0;
    const mock = createServer((socket) => void (connections++, socket.destroy()));
    onTestFinished(() => void mock.close());
    await once(mock.listen(path), "listening");
    const { err } = await sh(`etcdctl --endpoints unix://${path} --command-timeout 1s get a`, "--members", "1");
    expect(connections).toBe(0);
    expect(err).toContain(`dial unix ${path}: connect: `);
  });

  it("connects a client to a member's Unix sockets on its host, and can be saved while they exist", async () => {
    const labs = directory();
    const run = (...args: string[]) => start([...args, "--labs", labs]).finished;
    await run("lab", "create", "a", "--template", "single");
    const script = `etcd --listen-client-urls unix:///tmp/s,unix://localhost:1 ${PORTS} 2> /dev/null &
${untilHealthy("unix:///tmp/s")}
etcdctl --endpoints unix:///tmp/s put a b; etcdctl --endpoints unix://localhost:1 get a; kill -9 $!`;
    expect((await run("sh", "--lab", "a", "-c", script)).out).toBe("OK\na\nb\n");
    expect(await run("lab", "save", "a", join(labs, "a.qlab"))).toMatchObject({ code: 0 });
    expect(await run("lab", "clone", "a", "b")).toMatchObject({ code: 0 });
  });
});

describe("a server that was given a root", () => {
  it.each([
    ["etcd", "--config-file"],
    ["etcd", "--data-dir"],
    ["kube-apiserver", "--etcd-servers=http://127.0.0.1:1", "--token-auth-file"],
  ])("refuses a path that the lab did not translate: %s %s", async (program, ...flags) => {
    const [root, outside] = [directory(), directory()];
    const env = {
      ...process.env,
      QUORUM_LAB_ROOT: JSON.stringify({ host: root, root, mounts: [], cwd: "/", files: [] }),
    };
    const command = [join(import.meta.dirname, "../../dist/bin", program), ...flags, join(outside, "file")];
    await expect(promisify(execFile)(process.execPath, command, { cwd: root, env })).rejects.toMatchObject({
      stderr: expect.stringContaining("permission denied"),
    });
    expect(readdirSync(outside)).toEqual([]);
  });
});
