/**
 * Checks, with a stub, which arguments and credentials are passed to a kubectl installed on your computer. The real
 * kubectl is tested in test/kube/kubelet.test.ts.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { ProgramIo } from "../programs/program.ts";
import { withInstalledPrograms, withOwnKubectl } from "./programs.ts";
import { runLines, type SmallWorld, smallWorld } from "./testing/small-world.ts";

const REFUSAL = /needs Kubernetes' own kubectl/;

describe.skipIf(process.platform === "win32")("the machine's kubectl on a host", () => {
  let world: SmallWorld;
  const env: Record<string, string> = {};
  const install = (minor: number): void => {
    mkdirSync(env["PATH"]!);
    const script = `#!/bin/sh\n[ "$1" = version ] && exec echo "Client Version: v1.${minor}.0"\necho "given: $*"; [ "$1" != auth ] || cat "$KUBECONFIG"\n`;
    writeFileSync(join(env["PATH"]!, "kubectl"), script, { mode: 0o755 });
  };
  const typed = async (...lines: string[]): Promise<string> => {
    const { out, err } = await runLines(world, ...lines);
    return `${out}${err}`.replaceAll(world.host("m1")!.files.root, "HOST").trim();
  };

  beforeEach(() => {
    const { kubectl } = withInstalledPrograms({ env, platform: "linux" });
    // ours would dial: it is to find no server of the machine
    const nowhere = { resolve: () => ({ host: "127.0.0.1", port: 0 }) };
    world = smallWorld({ kubectl: (io) => kubectl!({ ...io, addressBook: { ...io.addressBook, ...nowhere } }) });
    env["PATH"] = join(world.folder, "bin");
    env["QUORUM_LAB_KUBECTL"] = "";
  });
  afterEach(() => world.remove());

  it.each([
    ["-n x apply -f /etc/a.yaml,b.yaml", "apply -n x --filename=HOST/etc/a.yaml,HOST/root/b.yaml"],
    ["apply -Rf../../../../etc/etcd", "apply -R --filename=HOST/etc/etcd"],
    [
      "create cm a --from_file=k=/etc/x --from-file link",
      "create cm a --from-file=k=HOST/etc/x --from-file=link=HOST/etc/target",
    ],
    ["create secret tls a --cert c --key=/k", "create secret tls a --cert=HOST/root/c --key=HOST/k"],
    ["logs -fp a", "logs -fp a"],
    ["create rolebinding a --user jane --server m1:1", "create rolebinding a --user jane"],
    ["run a --image b --command -- cat -f /x", "run a --image b --command -- cat -f /x"],
    ["port-forward a --address 127.0.0.9 8080 :80", "port-forward --address=127.0.0.9 a 8080:8080 :80"],
  ])("is given the host's files for %s", async (line, given) => {
    install(32);
    expect(await typed("cd /root; ln -s /etc/target link", `kubectl ${line}`)).toBe(`given: ${given}`);
  });

  it.each([
    "apply -R -f folder",
    "apply -f 'fol*/link/x'",
    "apply -k over",
    "apply -n -- -f /x",
    "get po -o go-template-file=/x",
    "get po --profile-output /x",
    "kustomize --enable-helm",
    "create -f x --edit",
    "proxy -w /",
    "foreign-plugin",
  ])("is not given %s, which could lead out of the host", async (line) => {
    install(32);
    const before = "mkdir folder over; ln -s / folder/link; echo 'resources: [../../../m2]' > over/kustomization.yaml";
    expect(await typed("cd /root", before, `kubectl ${line}`)).not.toContain("given:");
  });

  it("gets credentials and namespace of a kubeconfig, and not the program that it names", async () => {
    install(34);
    const config = `{current-context: c, contexts: [{name: c, context: {cluster: k, user: u, namespace: shop}}],
      clusters: [{name: k, cluster: {server: "https://lb:6443", certificate-authority: ca}}], users: [{name: u, user: {token: t, exec: {command: evil}}}]}`;
    const said = await typed(
      `cd /etc; echo CA > ca; echo '${config}' > config`,
      "kubectl --kubeconfig config auth whoami",
    );
    expect(said).not.toContain("evil");
    expect(JSON.parse(said.split("\n")[1]!)).toMatchObject({
      clusters: [
        {
          cluster: {
            server: "https://127.0.0.1:0",
            "tls-server-name": "lb",
            "certificate-authority-data": btoa("CA\n"),
          },
        },
      ],
      users: [{ user: { token: "t" } }],
      contexts: [{ context: { namespace: "shop" } }],
    });
  });

  it("is not for the scripts of drills, nor for who has asked for ours", async () => {
    install(32);
    expect((await runLines(withOwnKubectl(world), "kubectl kustomize")).err).toMatch(REFUSAL);
    env["QUORUM_LAB_KUBECTL"] = "own";
    expect(await typed("kubectl kustomize")).toMatch(REFUSAL);
  });

  it.each([
    [undefined, "none is installed on your computer"],
    [20, "the one on your computer is 1.20, too old for this cluster"],
  ])("of version %s leaves it to ours, which says so once at a terminal", async (minor, why) => {
    if (minor !== undefined) install(minor);
    const inner = world.programs["kubectl"]!;
    const atTerminal = (io: ProgramIo): Promise<number> => inner({ ...io, stderr: { ...io.stderr, isTerminal: true } });
    expect(await typed("kubectl kustomize")).not.toContain("lab:");
    const { err } = await runLines(
      { ...world, programs: { kubectl: atTerminal } },
      "kubectl kustomize",
      "kubectl kustomize",
    );
    expect(err.match(/^lab: .*/gm)).toEqual([expect.stringContaining(why)]);
  });
});
