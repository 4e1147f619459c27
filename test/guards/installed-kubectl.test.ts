/** Shows with strace that the real kubectl on a host touches no file outside it, and starts no other program. */
import { execFile, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, isAbsolute, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { findKubectl } from "../../core/programs/kubectl/installed/find.ts";
import { KNOWN_COMMANDS } from "../../core/programs/kubectl/installed/known-commands.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { runLines, type SmallWorld, smallWorld } from "../../core/userland/testing/small-world.ts";
import { realKubectl } from "../kube/real-kubectl.ts";
import { leaveToNightly } from "../nightly.ts";
import { makesEveryAttempt, selected } from "./outside-paths/script.ts";

const kubectl = isAbsolute(realKubectl.program)
  ? realKubectl.program
  : findKubectl({ env: { PATH: process.env["PATH"] }, platform: process.platform }).program;
const strace = spawnSync("sh", ["-c", "command -v strace"], { encoding: "utf8" }).stdout?.trim();

/** Arguments with which a command gets as far as the files in its flags. Other commands get the name "a". */
const ARGUMENTS: Readonly<Record<string, string>> = {
  annotate: "--local -f /map.yaml a=b",
  apply: "-f /map.yaml",
  create: "-f /map.yaml",
  debug: "a --image=a",
  get: "pods",
  kustomize: "/base",
  patch: "--local -f /map.yaml --type=merge",
  // It fails to listen on this port, and so exits.
  proxy: "--port=99999",
  run: "a --image=a",
};

const FILE_FLAG = / --[\w-]*(?:file|dir|cert|key|config|kustomize|output|template|server|www|socket|path|root)[\w-]*=/;

/** The commands and flags up to 1.37 that the lab does not pass. A new one must be added here or to KNOWN_COMMANDS. */
const WITHHELD = `alpha cluster-info completion config cp diff edit exec kuberc plugin
  --cache-dir --edit --kuberc --profile-output --proxy-url --unix-socket --windows-line-endings --www --www-prefix`.split(
  /\s+/,
);

describe.skipIf(realKubectl.minor < 31 || !strace)(
  "the real kubectl on a host (needs kubectl 1.31 or later, and strace)",
  () => {
    const server = createServer((_, response) => response.writeHead(404).end());
    const env: Record<string, string> = {};
    let world: SmallWorld;
    let outside: string;
    let trace: string;
    let url: string;

    const direct = async (program: string, ...args: string[]): Promise<string> =>
      (await promisify(execFile)(program, args, { env: { HOME: world.directory } })).stdout;
    const typed = async (line: string): Promise<string> => {
      const { out, err } = await runLines(world, "export KUBECONFIG=/config", line);
      return out + err;
    };
    /** The system calls on an outside path, on a Unix socket there, or that start another program. */
    const escapes = (): string[] =>
      readFileSync(trace, "utf8")
        .split("\n")
        .filter((line) => {
          const started = /execve\("([^"]*)"/.exec(line)?.[1];
          if (started !== undefined) return !basename(started).startsWith("kubectl");
          return line.replaceAll(`copied-from-host${outside}`, "").includes(outside);
        });

    beforeAll(async () => {
      await once(server.listen(0, "127.0.0.1"), "listening");
      url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      world = smallWorld({ kubectl: withInstalledPrograms({ env, platform: "linux" })["kubectl"]! });
      trace = join(world.directory, "trace");
      // Not in TMPDIR, which may be /dev/shm: the lab passes no path under /dev at all.
      outside = mkdtempSync("/tmp/quorum-lab-outside-");
      const map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";
      writeFileSync(join(outside, "map.yaml"), map);
      writeFileSync(join(outside, "kustomization.yaml"), "resources: [map.yaml]");
      env["QUORUM_LAB_KUBECTL"] = join(world.directory, "traced");
      writeFileSync(
        env["QUORUM_LAB_KUBECTL"],
        `#!/bin/sh\nexec '${strace}' -f --seccomp-bpf -qq -e signal=none -A -o '${trace}' -e trace=%file,connect,bind '${kubectl}' "$@"\n`,
        { mode: 0o755 },
      );
      const config = `{current-context: c, contexts: [{name: c, context: {cluster: c}}],
      clusters: [{name: c, cluster: {server: "${url}"}}]}`;
      await typed(`echo '${config}' > /config; echo '${map}' > /map.yaml; mkdir /base; cp /map.yaml /base
      echo 'resources: [map.yaml]' > /base/kustomization.yaml`);
    });
    beforeEach(() => writeFileSync(trace, ""));
    afterAll(() => {
      server.close();
      world.remove();
      rmSync(outside, { recursive: true });
    });

    it("is seen to read an outside path when the lab is not in between", async () => {
      await direct(env["QUORUM_LAB_KUBECTL"]!, "kustomize", outside);
      expect(escapes().join("\n")).toContain(`${outside}/map.yaml`);
    });

    if (!makesEveryAttempt)
      leaveToNightly("outside-paths", "opens no outside path through the other shares of its flags");

    it("opens no outside path that is given to any flag in its help", async () => {
      /** Each flag with the first command that has it. Those of kustomize mean something else than elsewhere. */
      const lines = new Map<string, string>();
      const unknown = new Set<string>();
      const collect = (help: string, command: readonly string[]): void => {
        const base = `kubectl ${command.join(" ")} ${ARGUMENTS[command.join(" ")] ?? "a"}`;
        for (const [, flag, initial] of help.matchAll(/^ +(?:-\w, )?(--[\w-]+)=(.*):$/gm)) {
          const key = command[0] === "kustomize" ? `kustomize ${flag}` : flag!;
          const isKnown = KNOWN_COMMANDS.get(command[0]!)!.flags.some(({ name }) => `--${name}` === flag);
          // No flag of kustomize is passed.
          if (!isKnown && command[0] !== "kustomize") unknown.add(flag!);
          // Behind a switch, the path is an argument.
          if (!lines.has(key))
            lines.set(key, `${base} ${flag}${/^(?:true|false)$/.test(initial!) ? " " : "="}${outside}`);
        }
      };
      const walk = async (command: readonly string[]): Promise<void> => {
        const help = await direct(kubectl!, ...command, "--help");
        collect(help, command);
        const subcommands = /^Available Commands:\n(.*?)\n\n/ms.exec(help)?.[1] ?? "";
        for (const [, name] of subcommands.matchAll(/^ {2}(\S+)/gm)) await walk([...command, name!]);
      };
      collect(await direct(kubectl!, "options"), ["get"]);
      // The lab passes no other command.
      for (const verb of KNOWN_COMMANDS.keys()) await walk([verb]);
      for (const [, verb] of (await direct(kubectl!, "--help")).matchAll(/^ {2}([a-z-]+) {2,}[A-Z]/gm))
        if (!KNOWN_COMMANDS.has(verb!)) unknown.add(verb!);
      expect([...unknown]).toEqual(expect.arrayContaining(["cp", "--cache-dir"]));
      expect([...unknown].filter((name) => !WITHHELD.includes(name))).toEqual([]);
      // A path alone would be taken for the name of a server, and looked up.
      lines.set("--server", `kubectl get pods --server=${url}${outside}`);
      expect([...lines.keys()]).toEqual(expect.arrayContaining(["--cache-dir", "--cert", "kustomize --output"]));
      // Flags that are known to name files are always tried.
      const isOptional = (line: string): boolean => !FILE_FLAG.test(line);
      for (const line of selected([...lines.values()], isOptional)) await typed(line);
      expect(escapes()).toEqual([]);
      expect(readFileSync(trace, "utf8").includes(`openat(AT_FDCWD, "copied-from-host${outside}"`)).toBe(true);
    }, 900_000);

    it("takes no value of another flag for the path of a kuberc file", async () => {
      const value = `${outside}/map.yaml=--kuberc=x`;
      expect(
        await typed(`kubectl patch --local -f /map.yaml --type=merge -p {} -o name --field-manager=${value}`),
      ).toBe("configmap/a\n");
      expect(escapes()).toEqual([]);
    });

    it.each(["file://OUTSIDE", "OUTSIDE", "../../../../../../../..OUTSIDE", "link"])(
      "does not follow a kustomization to %s",
      async (resource) => {
        const output = await typed(`mkdir -p /k; cd /k; ln -sfn ${outside} link
        echo 'resources: ["${resource.replace("OUTSIDE", outside)}"]' > kustomization.yaml; kubectl kustomize`);
        expect(output).toMatch(/^error: .* \/k\/kustomization.yaml: resources names /);
        expect(escapes()).toEqual([]);
      },
    );

    it("builds a kustomization that names files in its fields", async () => {
      const patch = (key: string): string =>
        `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {${key}: x}}`;
      const output = await typed(`mkdir -p /over/part; cd /over
      echo '{kind: Component, apiVersion: kustomize.config.k8s.io/v1alpha1, namespace: shop}' > part/kustomization.yaml
      echo '${patch("patched")}' > p:1.yaml; echo '${patch("merged")}' > merge.yaml; echo A=b > env; echo text > file
      echo '{resources: [../base], components: [part], patches: [{path: "p:1.yaml"}],
        patchesStrategicMerge: [merge.yaml, "${patch("inline")}"],
        configMapGenerator: [{name: b, envs: [env], files: [file, key=file]}]}' > kustomization.yaml
      kubectl kustomize`);
      for (const line of ["namespace: shop", "patched: x", "merged: x", "inline: x", "A: b", "file: |", "key: |"])
        expect(output).toContain(`  ${line}\n`);
      expect(escapes()).toEqual([]);
    });
  },
);
