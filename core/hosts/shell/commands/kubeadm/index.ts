/** kubeadm, as much of it as tends a control plane that stands: certificates, manifests, tokens, images. What it would set up, the lab has set up. */
import type { ProgramIo } from "../../../../programs/program.ts";
import type { ShellHost } from "../../world.ts";
import { CapturingTerminal } from "../../terminal.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { checkExpiration, renew } from "./certificates.ts";
import { initDefaults } from "./defaults.ts";
import { token } from "./tokens.ts";
import { mkdirSync, writeFileSync } from "../../../../ground/platform/rights/fs.ts";
import { Arguments } from "../../../../programs/text/getopt.ts";

const OPTIONS = "cert-dir: config: kubeconfig: output,o: verbosity,v: rootfs: ttl: description: kubernetes-version: help,h short print-join-command";

const VERSION = "v1.32.4";
const MANIFESTS = "/etc/kubernetes/manifests";
const HELP = `kubeadm: easily bootstrap a secure Kubernetes cluster

Available commands here:
  certs check-expiration
  certs renew all|NAME
  config images list
  config print init-defaults
  init phase control-plane apiserver
  init phase etcd local
  token create|delete|generate|list
  upgrade plan
  version
`;

const kubeadm: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  const refuse = (text: string): Promise<number> => {
    io.stderr.write(`${text}\n`);
    return Promise.resolve(1);
  };
  // with flags of their own, which do not matter here
  const setsUp = /^(join|reset)$/.test(io.argv[0] ?? "");
  if (options.unknown !== undefined && !setsUp)
    return refuse(
      `unknown ${options.unknown.startsWith("--") ? "flag" : "shorthand flag"}: ${options.unknown}\nTo see the stack trace of this error execute with --v=5 or higher`,
    );
  const [group, verb, ...names] = options.words;
  const { kubeadmCertificates: desk, kubeadmManifest: manifest } = shell.host;
  if (group === "version") return Promise.resolve(version(io, options.value("output")));
  if (desk === undefined || manifest === undefined) return refuse("lab: this host's services are systemd's units: kubeadm has set up nothing here");
  if (group === undefined || options.has("help")) {
    io.stdout.write(HELP);
    return Promise.resolve(0);
  }
  switch ([group, verb, ...(group === "certs" || group === "token" ? [] : names)].join(" ")) {
    case "certs check-expiration":
      return Promise.resolve(checkExpiration(io, desk, Date.now(), options.value("output")));
    case "certs renew":
      return Promise.resolve(renew(io, desk, names));
    case "config images list":
      return Promise.resolve(listImages(io, manifest));
    case "config print init-defaults":
      return Promise.resolve((io.stdout.write(initDefaults(VERSION)), 0));
    case "init phase etcd local":
      return Promise.resolve(writeManifest(io, manifest, "etcd", `[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS}"`));
    case "init phase control-plane apiserver":
      return Promise.resolve(writeManifest(io, manifest, "kube-apiserver", '[control-plane] Creating static Pod manifest for "kube-apiserver"'));
    case "token create":
    case "token delete":
    case "token generate":
    case "token list":
      return token(io, shell, verb!, names, {
        ttl: options.value("ttl"),
        description: options.value("description"),
        joins: options.has("print-join-command"),
      });
    default:
      if (group === "upgrade" && verb === "plan") return upgradePlan(io, shell);
      if (group === "upgrade") return refuse(`lab: there is no other Kubernetes than ${VERSION} here to upgrade to`);
      return refuse(
        /^(certs|config|init|join|reset|token)$/.test(group)
          ? "lab: this host was set up by the lab, so this is not to be had; kubeadm --help tells what is"
          : `error: unknown command ${JSON.stringify(group)} for "kubeadm"`,
      );
  }
};

function version(io: ProgramIo, output: string | undefined): number {
  if (output === "short") io.stdout.write(`${VERSION}\n`);
  else if (output === "json")
    io.stdout.write(`${JSON.stringify({ clientVersion: { major: "1", minor: "32", gitVersion: VERSION, platform: "linux/amd64" } }, null, 2)}\n`);
  else
    io.stdout.write(
      `kubeadm version: &version.Info{Major:"1", Minor:"32", GitVersion:"${VERSION}", GitCommit:"", GitTreeState:"clean", BuildDate:"", GoVersion:"", Compiler:"", Platform:"linux/amd64"}\n`,
    );
  return 0;
}

/** What runs is what there is: the API server says which. */
async function upgradePlan(io: ProgramIo, shell: ShellControl): Promise<number> {
  io.stdout.write("[preflight] Running pre-flight checks.\n[upgrade] Running cluster health checks\n");
  const answer = new CapturingTerminal();
  if ((await shell.runOn(shell.host, "kubectl get --raw /version", answer, io.signal)) !== 0) {
    io.stderr.write(
      `[upgrade/health] FATAL: the API server does not answer: ${answer.stderr.toString().trim().split("\n").at(-1)!}\nTo see the stack trace of this error execute with --v=5 or higher\n`,
    );
    return 1;
  }
  const running = (JSON.parse(answer.stdout.toString()) as { gitVersion: string }).gitVersion.replace(/^v|\+.*/g, "");
  io.stdout.write(
    `[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: ${running}\n[upgrade/versions] kubeadm version: ${VERSION}\nAwesome, you're up-to-date! Enjoy!\n`,
  );
  return 0;
}

type Manifest = NonNullable<ShellHost["kubeadmManifest"]>;

function listImages(io: ProgramIo, manifest: Manifest): number {
  const etcd = /image: (.+)/.exec(manifest("etcd"))![1]!;
  const own = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"].map((name) => `registry.k8s.io/${name}:${VERSION}`);
  io.stdout.write([...own, "registry.k8s.io/coredns/coredns:v1.11.3", "registry.k8s.io/pause:3.10", etcd].map((image) => `${image}\n`).join(""));
  return 0;
}

/** As a new control plane has it: the kubelet sees to the rest. A data folder that is there goes on with its own members. */
function writeManifest(io: ProgramIo, manifest: Manifest, pod: "etcd" | "kube-apiserver", said: string): number {
  mkdirSync(io.path(MANIFESTS), { recursive: true, mode: 0o700 });
  writeFileSync(io.path(`${MANIFESTS}/${pod}.yaml`), manifest(pod), { mode: 0o600 });
  io.stdout.write(`${said}\n`);
  return 0;
}

export const commands: Commands = { kubeadm };
