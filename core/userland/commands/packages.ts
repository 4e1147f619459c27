/**
 * apt-get, apt, apt-cache, apt-mark, dpkg, yum and dnf. Kubernetes' packages, etcd and haproxy are installed; of all others a host says whether it
 * has them.
 */
import { matches } from "../tools/text/patterns.ts";
import { MACHINE } from "../kernel/machine.ts";
import { compareReleases, kubernetesMinor } from "../../base/platform/kubernetes-versions.ts";
import type { ProgramIo } from "../../programs/program.ts";
import { archiveOf, KUBERNETES_PACKAGES, Packages, packageVersion } from "../packages.ts";
import { installService, missingService } from "../service-packages.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";

/** Where a package's program has another name. */
const PROGRAMS: Readonly<Record<string, string>> = {
  "etcd-client": "etcdctl",
  "etcd-server": "etcd",
  vim: "vi",
  "vim-tiny": "vi",
  netcat: "nc",
  "netcat-openbsd": "nc",
  procps: "ps",
  "openssh-client": "ssh",
  "kubernetes-client": "kubectl",
  "cri-tools": "crictl",
  iproute2: "ip",
  gnupg: "gpg",
  gnupg2: "gpg",
  "net-tools": "netstat",
  "iputils-ping": "ping",
  coreutils: "ls",
  tar: "tar",
  "apt-transport-https": "apt",
  "ca-certificates": "update-ca-certificates",
  "kubernetes-cni": "kubelet",
  "lsb-release": "lsb_release",
  "golang-cfssl": "cfssl",
  dnsutils: "dig",
  "bind-utils": "dig",
  "containerd.io": "ctr",
};

/** What guides install first, for a kubelet or for apt itself. Nobody here needs them. */
const PREREQUISITES =
  /^(socat|conntrack(-tools)?|ipset|ipvsadm|ebtables|ethtool|bash-completion|software-properties-common|gnupg-agent|yum-utils|epel-release|libseccomp2?|chrony)$/;

const ARCHITECTURE = MACHINE === "aarch64" ? "arm64" : "amd64";

const wordsOf = ({ argv }: ProgramIo): string[] => argv.filter((word) => !word.startsWith("-"));

async function install(
  io: ProgramIo,
  shell: ShellControl,
  asked: readonly string[],
  isDebian: boolean,
): Promise<number> {
  const packages = new Packages(shell.host.files);
  const here = new Set(shell.commandNames());
  const errors: string[] = [];
  const wanted = asked.map((word) => {
    const [name = "", version] = word.split("=");
    if (!here.has(PROGRAMS[name] ?? name) && !PREREQUISITES.test(name)) errors.push(`Unable to locate package ${word}`);
    if (!KUBERNETES_PACKAGES.includes(name)) return { name, release: undefined };
    const now = packages.installed(name);
    const fits = (one: string): boolean =>
      version === undefined ||
      (version.endsWith("*") ? packageVersion(one).startsWith(version.slice(0, -1)) : packageVersion(one) === version);
    const release = version === undefined && now.held ? now.release : [...packages.available(), now.release].find(fits);
    if (release === undefined) errors.push(`Version '${version!}' for '${name}' was not found`);
    else if (release === now.release) return { name, release: undefined };
    else if (now.held && !io.argv.includes("--allow-change-held-packages"))
      errors.push("Held packages were changed and -y was used without --allow-change-held-packages.");
    else if (compareReleases(release, now.release) < 0 && !io.argv.includes("--allow-downgrades"))
      errors.push("Packages were downgraded and -y was used without --allow-downgrades.");
    return { name, release };
  });
  for (const { name, release } of wanted) {
    const service = missingService(name, isDebian, shell);
    if (service !== undefined) {
      if (errors.length > 0) continue;
      io.stdout.write(`Setting up ${name} ...\n`);
      await installService(service, io, shell);
    } else if (
      release === undefined &&
      here.has(PROGRAMS[name] ?? name) &&
      !errors.some((one) => one.includes(`'${name}'`))
    )
      io.stdout.write(`${name} is already the newest version.\n`);
    else if (release !== undefined && errors.length === 0) {
      packages.change(name, { release });
      io.stdout.write(`Setting up ${name} (${packageVersion(release)}) ...\n`);
    }
  }
  const passed = asked.filter((name) => PREREQUISITES.test(name));
  if (passed.length > 0) shell.remark(`skipped packages that the lab does not need: ${passed.join(", ")}`);
  for (const error of new Set(errors)) io.stderr.write(`E: ${error}\n`);
  return errors.length > 0 ? 100 : 0;
}

async function manage(io: ProgramIo, shell: ShellControl, isDebian: boolean): Promise<number> {
  const [verb, ...names] = wordsOf(io);
  if (verb === "install") return install(io, shell, names, isDebian);
  if (verb === "update" && shell.host.containers !== undefined) {
    io.stdout.write(
      `${new Packages(shell.host.files)
        .update()
        .map((archive, at) => `Get:${at + 1} ${archive}  InRelease\n`)
        .join("")}Reading package lists... Done\n`,
    );
    return 0;
  }
  shell.remark(
    "the lab has packages only for Kubernetes, etcd and haproxy; all other available tools are already installed. Download etcd releases from their GitHub URLs with curl or wget",
  );
  return verb === "update" || verb === "upgrade" ? 0 : 100;
}

const apt: ShellCommand = (io, shell) => manage(io, shell, true);
const yum: ShellCommand = (io, shell) => manage(io, shell, false);

const aptCache: ShellCommand = async (io, { host }) => {
  const [verb = "", ...names] = wordsOf(io);
  const packages = new Packages(host.files);
  for (const name of names.filter((one) => KUBERNETES_PACKAGES.includes(one))) {
    const available = packages.available();
    const { release } = packages.installed(name);
    if (verb === "madison")
      for (const one of available)
        io.stdout.write(
          `${name.padStart(10)} | ${packageVersion(one)} | ${archiveOf(kubernetesMinor(one)).slice(0, -1)}  Packages\n`,
        );
    if (verb === "show")
      io.stdout.write(
        available
          .map((one) => `Package: ${name}\nVersion: ${packageVersion(one)}\nArchitecture: ${ARCHITECTURE}\n\n`)
          .join(""),
      );
    if (verb === "policy")
      io.stdout.write(
        `${name}:\n  Installed: ${packageVersion(release)}\n  Candidate: ${packageVersion(available[0] ?? release)}\n`,
      );
  }
  if (verb === "madison" || verb === "policy" || verb === "show") return 0;
  io.stderr.write(`E: Invalid operation ${verb}\n`);
  return 100;
};

const aptMark: ShellCommand = async (io, { host }) => {
  const [verb = "", ...names] = wordsOf(io);
  const packages = new Packages(host.files);
  const unknown = names.find((name) => !KUBERNETES_PACKAGES.includes(name));
  if (!/^(show|un)?hold$/.test(verb) || unknown !== undefined) {
    io.stderr.write(
      unknown === undefined ? `E: Invalid operation ${verb}\n` : `E: Unable to locate package ${unknown}\n`,
    );
    return 100;
  }
  if (verb === "showhold")
    io.stdout.write(KUBERNETES_PACKAGES.map((name) => (packages.installed(name).held ? `${name}\n` : "")).join(""));
  for (const name of verb === "showhold" ? [] : names) {
    packages.change(name, { held: verb === "hold" });
    io.stdout.write(verb === "hold" ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
  }
  return 0;
};

const LIST_HEAD = `Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version      Architecture Description
+++-==============-============-============-=================================
`;

/** It knows the packages whose versions can change. */
const dpkg: ShellCommand = async (io, { host }) => {
  if (io.argv[0] === "--print-architecture") {
    io.stdout.write(`${ARCHITECTURE}\n`);
    return 0;
  }
  if (io.argv[0] !== "-l" && io.argv[0] !== "--list") {
    io.stderr.write("dpkg: error: the lab supports only dpkg -l and dpkg --print-architecture\n");
    return 2;
  }
  const packages = new Packages(host.files);
  const installed = host.containers === undefined ? [] : KUBERNETES_PACKAGES;
  const patterns = io.argv.length > 1 ? io.argv.slice(1) : undefined;
  const rows = installed
    .filter((name) => patterns?.some((pattern) => matches(name, pattern, false)) ?? true)
    .map((name) => {
      const { release, held } = packages.installed(name);
      return `${held ? "hi" : "ii"}  ${name.padEnd(14)} ${packageVersion(release).padEnd(12)} ${ARCHITECTURE.padEnd(12)} Kubernetes' ${name}\n`;
    });
  if (rows.length > 0 || patterns === undefined) io.stdout.write(LIST_HEAD + rows.join(""));
  const missing = patterns?.filter((pattern) => !installed.some((name) => matches(name, pattern, false))) ?? [];
  for (const pattern of missing) io.stderr.write(`dpkg-query: no packages found matching ${pattern}\n`);
  return Number(missing.length > 0);
};

export const commands: Commands = {
  dpkg,
  "apt-get": apt,
  apt,
  yum,
  dnf: yum,
  "apt-cache": aptCache,
  "apt-mark": aptMark,
};
