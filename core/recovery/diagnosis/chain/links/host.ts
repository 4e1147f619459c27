/** The host itself: its disks, memory, swap, name, address and clock. */
import { namesOf } from "../../../../base/tls/certificate-names.ts";
import { formatBytes } from "../../../../base/text/numbers.ts";
import { quote } from "../../../../base/text/shell-quote.ts";
import { step } from "../../../procedures/index.ts";
import { addressOf, webAnswer } from "../model/answers.ts";
import { CONTROL_PLANE } from "../model/component.ts";
import { type ExaminedHost, type LinkCheck, notChecked, working } from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { kernelLog, quoted, recent } from "../model/log-lines.ts";
import { certificatesOf } from "../model/pem.ts";
import { edit, editAndApply, restart } from "./fixes.ts";

const KIB = 1024;
/** etcd reserves that much for each file of its WAL. */
const FREE_BYTES_MIN = 64 * KIB ** 2;
const FULL_PERCENT = 90;
const MEMORY_BYTES_MIN = 100 * KIB ** 2;
const SKEW_MS_MAX = 60_000;
const KERNEL_MS = 10 * 60_000;
const EVERYTHING = ["runtime", "kubelet", ...CONTROL_PLANE] as const;

export const checkHost: LinkCheck = (host) => {
  for (const check of [checkClock, checkSpace, checkMounts, checkMemory, checkSwap, checkName, checkAddress])
    check(host);
  if (host.facts.has("/var/snap/microk8s"))
    host.warn("This host runs MicroK8s, which is not supported. Run `microk8s inspect`.");
  const isSeen = ["blocks", "memory"].every((title) => host.facts.columns(title).length > 1);
  return isSeen ? working("") : notChecked("no df or /proc/meminfo");
};

const hasPressure = ({ facts }: ExaminedHost, condition: string): boolean =>
  facts.rows("node").some(([type, status]) => type === condition && status === "True");

function checkSpace(host: ExaminedHost): void {
  for (const [title, option] of [
    ["blocks", "-h"],
    ["inodes", "-i"],
  ] as const)
    for (const [, total, , left, used = "", mount = ""] of host.facts.columns(title)) {
      const percent = Number.parseInt(used);
      // The root of an image-based system is always full.
      const isReadOnly = host.facts
        .columns("mounts")
        .some(([, at, , options]) => at === mount && /^ro\b/.test(options ?? ""));
      if (isReadOnly || !(Number(total) > 0 && percent >= FULL_PERCENT)) continue;
      const what = title === "blocks" ? "space" : "inodes";
      const text = `${used} used, ${title === "blocks" ? formatBytes(Number(left) * KIB) : left} left`;
      const isFull = Number(left) < (title === "blocks" ? FREE_BYTES_MIN / KIB : 100);
      if (!isFull && !hasPressure(host, "DiskPressure"))
        host.warn(`The file system ${mount} is running out of ${what}: ${text}.`);
      else
        host.report({
          link: "host",
          id: "disk-full",
          summary: `The file system ${mount} has ${isFull ? "no" : "too little"} ${what} left.`,
          place: mount,
          evidence: [{ file: `df ${option} ${mount}`, text }],
          affects: EVERYTHING,
          fix: [
            step(
              "Find what fills it.",
              `du -x ${title === "blocks" ? "" : "--inodes "}-d 3 ${quote(mount)} | sort -n | tail`,
            ),
            step("Enlarge it, or move logs, images and old backups off it. Delete nothing in etcd's data directory."),
            ...restart(...host.all("kubelet")),
          ],
        });
    }
}

function checkMounts(host: ExaminedHost): void {
  const { facts } = host;
  const data = host.get("etcd")?.pathOf("data-dir") ?? "/var/lib/kubelet";
  const mounts = facts.columns("mounts").filter(([, at = "?"]) => `${data}/`.startsWith(at.replace(/\/?$/, "/")));
  const mount = mounts.toSorted((a, b) => a[1]!.length - b[1]!.length).at(-1);
  const errors = recent(facts, kernelLog(facts), KERNEL_MS).filter(({ text }) => !/memory/.test(text));
  if (mount?.[3]?.split(",").includes("ro") !== true || !facts.has(data)) return;
  host.report({
    link: "host",
    id: "disk-error",
    summary: `${data} is on a file system that is mounted read-only.`,
    place: mount[1],
    evidence: [{ file: "/proc/mounts", text: mount.join(" ") }, ...errors.slice(-2).map((line) => quoted(facts, line))],
    affects: EVERYTHING,
    fix: [
      step(
        `Copy ${data} to another disk. Then look for the reason in the kernel's log and in /etc/fstab, and repair the volume.`,
      ),
    ],
  });
}

function checkMemory(host: ExaminedHost): void {
  const { facts } = host;
  const available = Number(facts.columns("memory").find(([name]) => name === "MemAvailable:")?.[1]) * KIB;
  // A container that exceeds its own limit is logged as "Memory cgroup out of memory".
  const kills = recent(facts, kernelLog(facts), KERNEL_MS).filter(({ text }) => text.startsWith("Out of memory"));
  const isShort = available < MEMORY_BYTES_MIN;
  if (!isShort && kills.length > 0)
    host.warn("In the last ten minutes, the kernel killed a process for lack of memory. See `journalctl -k`.");
  if (!isShort) return;
  host.report({
    link: "host",
    id: "host-out-of-memory",
    summary: "The host is out of memory.",
    evidence: [
      { file: "/proc/meminfo", text: `${formatBytes(available)} is available.` },
      ...kills.slice(-2).map((line) => quoted(facts, line)),
    ],
    affects: EVERYTHING,
    fix: [
      step(
        "See what uses the memory. Stop or limit that program, or give the host more memory.",
        "ps -eo rss,pid,comm --sort=-rss | head",
      ),
    ],
  });
}

function checkSwap(host: ExaminedHost): void {
  const kubelet = host.get("kubelet");
  const [, swap] = host.facts.columns("swap");
  if (swap === undefined || kubelet === undefined || kubelet.setting("fail-swap-on", "failSwapOn") === "false") return;
  host.report({
    link: "host",
    id: "swap-enabled",
    summary: `Swap is on (${swap[0]!}), and the kubelet does not start with swap.`,
    place: swap[0],
    evidence: [{ file: "/proc/swaps", text: swap.join(" ") }],
    affects: ["kubelet"],
    atStart: true,
    fix: [
      step("Turn it off, and restart the kubelet.", "swapoff -a && systemctl restart kubelet"),
      edit(
        { file: "/etc/fstab", text: "" },
        "remove the entry of the swap space. Otherwise the next boot turns it on again.",
      ),
    ],
  });
}

function checkName(host: ExaminedHost): void {
  const { facts } = host;
  const kubelet = host.get("kubelet");
  const kubeconfig = Kubeconfig.at(facts, kubelet?.pathOf("kubeconfig"));
  if (kubelet === undefined || kubeconfig === undefined) return;
  const [certificate] = certificatesOf(facts, kubeconfig, "client-certificate") ?? [];
  const node = certificate && /^system:node:([\w.-]+)$/.exec(namesOf(certificate).commonName)?.[1];
  const override = kubelet.setting("hostname-override");
  const name = (override ?? facts.name).toLowerCase();
  // A cloud provider can name the node.
  if (node === undefined || node === name || (kubelet.flags.has("cloud-provider") && override === undefined)) return;
  const line = override === undefined ? undefined : kubelet.lineOf("hostname-override");
  host.report({
    link: line === undefined ? "host" : "kubelet",
    id: "node-name-changed",
    summary: `The ${line ? "kubelet's --hostname-override" : "hostname"} is ${name}, but the kubelet's certificate is for the node ${node}.`,
    place: line ? placeOf(line) : "/etc/hostname",
    evidence: [
      line ?? { file: "uname -n", text: facts.name },
      { ...kubeconfig.lineOf("client-certificate"), text: `Its certificate is for system:node:${node}.` },
    ],
    affects: ["kubelet", ...CONTROL_PLANE],
    fix: line
      ? editAndApply(kubelet, line, `change the name to ${node}.`)
      : [
          step(
            "A node cannot be renamed, so give the host its name back.",
            `hostnamectl set-hostname ${node} && systemctl restart kubelet`,
          ),
        ],
  });
}

function checkAddress(host: ExaminedHost): void {
  const { facts } = host;
  const etcd = host.get("etcd");
  const peer = addressOf(etcd?.setting("listen-peer-urls")?.split(",")[0] ?? "").host;
  const advertised = host.get("kube-apiserver")?.setting("advertise-address");
  const isLost =
    /^[\d.]+$/.test(peer) && !/^(?:0|127)\.0\.0\./.test(peer) && facts.addresses.size > 0 && !facts.isOwnAddress(peer);
  // If only etcd has that address, its setting is wrong, and not the host.
  if (etcd === undefined || !isLost || (advertised ?? peer) !== peer) return;
  const line = etcd.lineOf("listen-peer-urls");
  host.report({
    link: "host",
    id: "address-changed",
    summary: `The control plane is set up for the address ${peer}, which this host does not have.`,
    place: placeOf(line),
    evidence: [line, { file: "ip address", text: [...facts.addresses.keys()].join(", ") }],
    affects: CONTROL_PLANE,
    fix: [
      step(
        `Give the host the address ${peer} again. It is in the manifests, the certificates and etcd's member list, so that is easier than changing all of them.`,
      ),
    ],
  });
}

function checkClock(host: ExaminedHost): void {
  const { facts } = host;
  const others = facts.seen
    .all("backend")
    .map(webAnswer)
    .filter(({ target, date }) => date !== undefined && !facts.isOwnAddress(addressOf(target).host));
  // The requests were sent between the two readings of the clock.
  const end = Number(facts.seen.text("end")) * 1000;
  const skews = others.map(({ date }) => Math.min(Math.max(date!, facts.now), end) - date!);
  if (
    new Set(others.map(({ target }) => addressOf(target).host)).size < 2 ||
    skews.some((skew) => Math.abs(skew) < SKEW_MS_MAX)
  )
    return;
  host.report({
    link: "host",
    id: "clock-drift",
    summary: `The host's clock is ${skews[0]! > 0 ? "ahead of" : "behind"} the clocks of the other API servers.`,
    place: "the system clock",
    evidence: [
      { file: "date", text: new Date(facts.now).toUTCString() },
      { file: others[0]!.target, text: new Date(others[0]!.date!).toUTCString() },
    ],
    affects: EVERYTHING,
    fix: [
      step("Correct the clock, and turn on time synchronization. Do not renew certificates while the clock is wrong."),
    ],
  });
}
