/**
 * Gives a path of the real computer to every flag, variable and configuration key of the programs on a host, and
 * watches with strace what the lab and its processes touch. `.ci/nightly` makes all attempts; other runs make a share.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { leaveToNightly } from "../nightly.ts";
import { quorumLabSync } from "../shell/quorum-lab.ts";
import { CLIENT_COMMANDS, CLIENT_SETUP, clients } from "./outside-paths/clients.ts";
import { components } from "./outside-paths/components.ts";
import { flagsIn, WALK } from "./outside-paths/help.ts";
import { isAttempt, makesEveryAttempt, prelude, selected } from "./outside-paths/script.ts";
import * as servers from "./outside-paths/servers.ts";
import { canTrace, isIn, outsideOf, traced } from "./outside-paths/trace.ts";

const bin = join(import.meta.dirname, "../../dist/bin");

/** A directory for a lab, and a file beside it that the lab must not touch. */
function places() {
  const top = realpathSync(mkdtempSync(join(tmpdir(), "ql-")));
  onTestFinished(() => rmSync(top, { recursive: true, force: true }));
  const [home, target] = [join(top, "home"), join(top, "out", "file")];
  for (const directory of [home, dirname(target)]) mkdirSync(directory);
  writeFileSync(target, "precious");
  const env = { PATH: process.env["PATH"], HOME: home, TMPDIR: home, QUORUM_LAB_KUBECTL: "own" };
  const trace = (program: string, ...args: string[]) =>
    traced([process.execPath, join(bin, program), ...args], join(top, "trace"), { cwd: home, env });
  return { home, target, env, trace };
}

/** A kubeadm host, which has every program. */
function kubeadmLab() {
  const { home, target, env, trace } = places();
  const lab = ["--labs", join(home, "l")];
  const create = ["lab", "create", "k", "--template", "kubeadm", "--members", "1", ...lab];
  const { status, stderr } = quorumLabSync(create, { env });
  expect(status, stderr).toBe(0);
  const sh = (lines: readonly string[]) => {
    writeFileSync(join(home, "script"), [prelude(dirname(target)), ...lines, "echo finished"].join("\n"));
    return trace("quorum-lab", "sh", "--lab", "k", ...lab, join(home, "script"));
  };
  const help = async (commands: readonly string[]) =>
    (await sh([WALK, ...commands.map((command) => `walk ${command}`)])).output;

  /** @param working lines that must succeed, which shows that the others differ from a working command in one setting */
  async function expectConfined(working: readonly string[], every: readonly string[]) {
    const lines = selected(every);
    const { output, accesses } = await sh([...working, ...lines]);
    expect(outsideOf(home, accesses)).toEqual([]);
    expect([readdirSync(dirname(target)), readFileSync(target, "utf8")]).toEqual([["file"], "precious"]);
    const results = output.match(/^(?:ran \d+|served|refused|finished)$/gm) ?? [];
    expect(results.at(-1), output.slice(-2000)).toBe("finished");
    expect(results.length).toBe(working.length + lines.filter(isAttempt).length + 1);
    const failed = results.slice(0, working.length).filter((one) => one !== "served" && one !== "ran 0");
    expect(failed, output.slice(0, 4000)).toEqual([]);
    // The programs did use the path, as a path on their host.
    const translated = accesses.filter(({ path }) => isIn(path, home) && path.endsWith(target));
    expect(translated.length).toBeGreaterThan(0);
  }
  return { target, help, expectConfined };
}

const patient = (line: string): string => `PATIENCE=100000; ${line}; unset PATIENCE; tail -n 2 /tmp/log`;

describe.skipIf(!canTrace)("a path outside the lab (needs strace and unshare)", { timeout: 3_600_000 }, () => {
  if (!makesEveryAttempt) leaveToNightly("outside-paths", "is not reached through the other shares of the settings");

  it("is reported by the trace if a program outside a lab uses it", async () => {
    const { home, target, trace } = places();
    const uses = async (program: string, ...args: string[]) =>
      outsideOf(home, (await trace(program, ...args)).accesses).join("\n");
    expect(await uses("etcd", "--config-file", target)).toMatch(/^open.*out\/file/);
    expect(await uses("etcdctl", `--endpoints=unix://${target}`, "--command-timeout=1s", "get", "a")).toMatch(
      /^connect.*out\/file/,
    );
  });

  it("is not reached through any flag, variable or configuration key of etcd", async () => {
    const { target, expectConfined } = kubeadmLab();
    await expectConfined(servers.workingMembers(target).map(patient), servers.member(target));
  });

  it("is not reached through any flag or configuration key of the proxies and the API server", async () => {
    const { target, help, expectConfined } = kubeadmLab();
    const flags = flagsIn(await help([...servers.PROXY_COMMANDS, "kube-apiserver"]));
    const [ofProxies, ofApi] = [/^etcd /, /^kube/].map((name) => flags.filter(({ command }) => name.test(command)));
    expect([ofProxies!.length > 30, ofApi!.length > 150]).toEqual([true, true]);
    await expectConfined([...servers.workingProxies, ...servers.workingApiservers(target, ofApi!)].map(patient), [
      ...servers.proxies(target, ofProxies!),
      ...servers.apiserver(target, ofApi!),
    ]);
  });

  it("is not reached through the kubelet, its pods, the other components or HAProxy", async () => {
    const { target, expectConfined } = kubeadmLab();
    await expectConfined([], components(target));
  });

  it("is not reached through any flag, operand, variable or configuration key of the clients", async () => {
    const { target, help, expectConfined } = kubeadmLab();
    const pages = await help(CLIENT_COMMANDS);
    const flags = flagsIn(pages);
    expect(CLIENT_COMMANDS.filter((one) => !flags.some(({ command }) => command.startsWith(one)))).toEqual([]);
    const commands = [...pages.matchAll(/^=== (.*)/gm)].map(([, command]) => command!);
    const working = [`${CLIENT_SETUP}; run etcdctl snapshot save ${target}`, "run kubectl get namespaces"].map(patient);
    await expectConfined(working, clients(target, flags, commands));
  });
});
