/**
 * Checks, with a stub, which arguments and credentials are passed to a kubectl installed on your computer. The real
 * kubectl is tested in test/kube/kubelet.e2e.test.ts and test/guards/installed-kubectl.test.ts.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { ProgramIo } from "../programs/program.ts";
import { withInstalledPrograms, withOwnKubectl } from "./programs.ts";
import { runLines, type SmallWorld, smallWorld } from "./testing/small-world.ts";

const REFUSAL = /needs Kubernetes' own kubectl/;
const REFUSED = "error: the lab does not pass this to your computer's kubectl: ";

describe.skipIf(process.platform === "win32")("the installed kubectl on a host", () => {
  let world: SmallWorld;
  const env: Record<string, string> = {};
  const observer = { opened: vi.fn(), delegated: () => vi.fn(), unanswered: vi.fn() };
  const install = (minor: number, then = ""): void => {
    mkdirSync(env["PATH"]!);
    const script = `#!/bin/sh\n[ "$1" = version ] && exec /bin/echo "Client Version: v1.${minor}.0"\necho "given: $*"; ${then}\n`;
    writeFileSync(join(env["PATH"]!, "kubectl"), script, { mode: 0o755 });
  };
  const typed = async (...lines: string[]): Promise<string> => {
    const { out, err } = await runLines(world, ...lines);
    return `${out}${err}`.replaceAll("copied-from-host", "COPY").trim();
  };

  beforeEach(() => {
    const { kubectl } = withInstalledPrograms({ env, platform: "linux" });
    // the built-in kubectl would connect, and must not reach a server on the local computer
    const nowhere = { resolve: () => ({ host: "127.0.0.1", port: 0 }), observer };
    world = smallWorld({ kubectl: (io) => kubectl!({ ...io, addressBook: { ...io.addressBook, ...nowhere } }) });
    env["PATH"] = join(world.directory, "bin");
    env["QUORUM_LAB_KUBECTL"] = "";
  });
  afterEach(() => world.remove());

  it.each([
    ["The connection to the server m4:6443 was refused - did you specify the right host or port?", "", 1],
    ["Unable to connect to the server: EOF", "", 1],
    ["Unable to connect to the server: EOF", "KUBECTL_COMMAND_HEADERS=0", 0],
    ["Error from server (NotFound): pods a not found", "", 0],
  ])("tells the lab whether it could not connect: %s %s", async (error, variable, reports) => {
    install(32, `echo '${error}' >&2; exit 1`);
    observer.unanswered.mockClear();
    expect(await typed(`${variable} kubectl --server https://m1:6443 get po a`)).toContain(error);
    expect(observer.unanswered).toHaveBeenCalledTimes(reports);
  });

  it.each([
    ["-n x apply -f /etc/a.yaml,b.yaml", "apply --namespace=x --filename=COPY/etc/a.yaml,COPY/root/b.yaml"],
    ["apply -Rf../../../../etc/etcd", "apply --recursive=true --filename=COPY/etc/etcd"],
    [
      "create cm a --from_file=k=/etc/x --from-file link",
      "create cm a --from-file=k=COPY/etc/x --from-file=COPY/root/link",
    ],
    ["create cm a --from-env-file a,/b", "create cm a --from-env-file=COPY/root/a,COPY/b"],
    ["create secret tls a --cert c --key=/k", "create secret tls a --cert=COPY/root/c --key=COPY/k"],
    ["explain po -R --max-depth 2", "explain po --recursive=true --max-depth=2"],
    ["get po --as a --as-user-extra b=c -o kyaml", "get po --as=a --as-user-extra=b=c --output=kyaml"],
    ["attach a --detach-keys ctrl-x", "attach a --detach-keys=ctrl-x"],
    ["logs -fp a", "logs a --follow=true --previous=true"],
    ["apply -n -- -f /x --dry-run", "apply --namespace=-- --filename=COPY/x --dry-run=unchanged"],
    ["create rolebinding a --user jane --server m1:1", "create rolebinding a --user=jane"],
    ["run a --image b --command -- cat -f /x", "run a --image=b --command=true -- cat -f /x"],
    ["port-forward a --address 127.0.0.9 8080 :80", "port-forward a 8080:8080 :80 --address=127.0.0.9"],
  ])("is given the host's files for %s", async (line, given) => {
    install(32);
    expect(await typed("cd /root; ln -s /etc/target link", `kubectl ${line}`)).toBe(`given: ${given}`);
  });

  it.each([
    "apply -R -f folder",
    "apply -f 'fol*/link/x'",
    "apply -k over",
    "apply -f https://example.invalid/a.yaml",
    "apply edit-last-applied -f a",
    "create plugin",
    "create cm a --from-file a=b=/x",
    "get po --cache-dir /x",
    "get po --a-later-flag=/x",
    "get po -o a-later-format=/x",
    "get po -o templatefile --template /x",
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

  it.each([
    ["get po --kuberc /x", "--kuberc is not supported by the lab's own kubectl"],
    ["get po --proxy-url http://m2", "--proxy-url is not supported by the lab's own kubectl"],
    ["kuberc set --section defaults", "kuberc is not supported on a lab's hosts; use the shell's aliases instead"],
  ])("is not given %s, which the built-in one refuses too", async (line, reason) => {
    install(37);
    expect(await typed(`kubectl ${line}; echo $?`)).toBe(`1\nerror: ${reason}`);
  });

  it("reads no kuberc file, and the lab says so if the host has one", async () => {
    install(37, 'echo "$KUBERC $KUBECTL_KUBERC"');
    const given = "given: api-versions\noff false";
    expect(await typed("kubectl api-versions")).toBe(given);
    expect(await typed("mkdir -p ~/.kube; touch ~/.kube/kuberc; kubectl api-versions")).toBe(
      `${given}\nlab: /root/.kube/kuberc has no effect: kubectl on a lab's hosts reads no kuberc file`,
    );
    expect(await typed("KUBERC=off kubectl api-versions")).toBe(given);
  });

  it.each([31, 37])("is used in version 1.%i, whatever the release of the lab", async (minor) => {
    install(minor);
    expect(await typed("kubectl api-versions")).toBe("given: api-versions");
  });

  it.each([
    ["kustomize -o /x", "the flag -o is not known to stay within this host"],
    ["proxy --unix-socket=/x", "the flag --unix-socket is not known to stay within this host"],
    ["kustomize -- file:///x", "file:///x is a URL or a repository"],
    ["apply -k github.com/a/b", "github.com/a/b is a URL or a repository"],
    ["apply -k /etc", "/etc has no kustomization.yaml"],
  ])("is not given %s, and the error says why", async (line, reason) => {
    install(32);
    expect(await typed(`kubectl ${line}; echo $?`)).toBe(`1\n${REFUSED}${reason}`);
  });

  it.each([
    ["resources: [file:///repository]", "resources names a URL or a repository, file:///repository"],
    ["bases: [git@example.invalid:a/b]", "bases names a URL or a repository, git@example.invalid:a/b"],
    ["components: [GitHub.com/a/b]", "components names a URL or a repository, GitHub.com/a/b"],
    ["crds: [git::a]", "crds names a URL or a repository, git::a"],
    ["configurations: [http://a]", "configurations names a URL or a repository, http://a"],
    ["openapi: {path: http://a}", "openapi.path names a URL or a repository, http://a"],
    ["patches: [{path: http://a}]", "patches.path names a URL or a repository, http://a"],
    ["patchesJson6902: [{path: http://a}]", "patchesJson6902.path names a URL or a repository, http://a"],
    ["patchesStrategicMerge: [http://a]", "patchesStrategicMerge names a URL or a repository, http://a"],
    ["replacements: [{path: http://a}]", "replacements.path names a URL or a repository, http://a"],
    ["secretGenerator: [{files: [k=http://a]}]", "secretGenerator.files names a URL or a repository, http://a"],
    ["configMapGenerator: [{envs: [http://a]}]", "configMapGenerator.envs names a URL or a repository, http://a"],
    ["generators: [a.yaml]", "generators names a plugin"],
    ["transformers: [a.yaml]", "transformers names a plugin"],
    ["validators: [a.yaml]", "validators names a plugin"],
    ["helmCharts: [{name: a}]", "helmCharts names a Helm chart"],
    ["Resources: [http://a]", "the field Resources is not known"],
    ["patches: [{PATH: http://a}]", "the field patches.PATH is not known"],
    ["resources: [../../../m2]", "resources names ../../../m2, which does not exist on this host"],
    ["resources: [../over]", "resources names ../over, which forms a cycle"],
    ["resources: a.yaml", "resources must be a list"],
  ])("is not given a nested kustomization with %s", async (text, reason) => {
    install(32);
    const before = `mkdir /base /over; echo '${text}' > /base/Kustomization; echo 'resources: [../base]' > /over/kustomization.yml`;
    expect(await typed(before, "kubectl apply -k /over")).toBe(`${REFUSED}/base/Kustomization: ${reason}`);
  });

  it.each([
    ["ln -s . again; echo 'resources: [again]' > kustomization.yaml", "nested more than 32 deep"],
    ["echo 'crds: [kustomization.yaml]' > kustomization.yaml", "used both as a kustomization and as data"],
    ["truncate -s 2M kustomization.yaml", "/root/kustomization.yaml: it is larger than 1 MiB"],
    ["truncate -s 65M a; echo 'crds: [a]' > kustomization.yaml", "with /root/a, the command's files are larger than"],
  ])("is not given the kustomization after %s", async (before, reason) => {
    install(32);
    expect(await typed("cd /root", before, "kubectl kustomize")).toContain(reason);
  });

  it("reads copies of the files, in which symlinks resolve within the host", async () => {
    install(32, "cd copied-from-host/root; /bin/cat kustomization.yaml; echo; /bin/cat link; echo changed > link");
    const before =
      "cd /root; echo mine > /etc/passwd; ln -s /etc/passwd link; echo 'resources: [link]' > kustomization.yaml";
    expect(await typed(before, "kubectl kustomize; cat link")).toBe(
      'given: kustomize COPY/root\n{"resources":["./link"]}\nmine\nmine',
    );
  });

  it("gets none of the user's variables, and finds no program", async () => {
    vi.stubEnv("A_SECRET", "secret");
    onTestFinished(() => void vi.unstubAllEnvs());
    install(32, 'echo "[$A_SECRET]"; command -v sh; [ "$HOME" = "$PWD" ] && echo private');
    expect(await typed("kubectl api-versions")).toBe("given: api-versions\n[]\nprivate");
  });

  it("gets a kubeconfig's credentials and namespace, but not its exec plugin", async () => {
    install(34, '/bin/cat "$KUBECONFIG"');
    const config = `{current-context: c, contexts: [{name: c, context: {cluster: k, user: u, namespace: shop}}],
      clusters: [{name: k, cluster: {server: "https://lb:6443", certificate-authority: ca}}], users: [{name: u, user: {token: t, exec: {command: evil}}}]}`;
    const output = await typed(
      `cd /etc; echo CA > ca; echo '${config}' > config`,
      "kubectl --kubeconfig config auth whoami",
    );
    expect(output).not.toContain("evil");
    expect(JSON.parse(output.split("\n")[1]!)).toMatchObject({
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

  it("is replaced by the built-in one if it is a wrapper that needs the user's PATH", async () => {
    mkdirSync(env["PATH"]!);
    writeFileSync(join(env["PATH"]!, "kubectl"), "#!/usr/bin/env sh\necho v1.32.0\n", { mode: 0o755 });
    const inner = world.programs["kubectl"]!;
    const atTerminal = (io: ProgramIo): Promise<number> => inner({ ...io, stderr: { ...io.stderr, isTerminal: true } });
    const { err } = await runLines({ ...world, programs: { kubectl: atTerminal } }, "kubectl version --client");
    expect(err).toContain("kubectl does not run without your PATH and home directory");
  });

  it("is not used for drill scripts, or if the user chose the built-in one", async () => {
    install(32);
    expect((await runLines(withOwnKubectl(world), "kubectl kustomize")).err).toMatch(REFUSAL);
    env["QUORUM_LAB_KUBECTL"] = "own";
    expect(await typed("kubectl kustomize")).toMatch(REFUSAL);
  });

  it.each([
    [undefined, "none is installed on your computer"],
    [20, "the one on your computer is 1.20, and the lab needs 1.31 or later"],
  ])("of version %s is replaced by the built-in one, with a single notice on a terminal", async (minor, why) => {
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
