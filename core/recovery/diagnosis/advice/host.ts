/** Advice for causes on the member's host: its disk, memory, clock, ports and processes. */
import {
  directoriesOf,
  evidenceStep,
  onlyIf,
  proceduresFor,
  quorumStep,
  replaceSteps,
  type Situation,
} from "../../procedures/index.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import {
  type Adviser,
  checkFilesAndStart,
  copyFirst,
  harmless,
  KEEP_DATA,
  onHost,
  startAndCheck,
  step,
} from "./common.ts";

const directories = (situation: Situation): string => directoriesOf(situation).join(" ");

/** https://etcd.io/docs/v3.5/faq/#performance */
const diskSteps = ({ platform }: Situation): FixStep[] => [
  step("Give etcd a faster disk, or one of its own, and move other programs that write much to another."),
  step(
    "Check the 99th percentiles in its metrics: wal_fsync_duration_seconds should be below 10 ms, and backend_commit_duration_seconds below 25 ms.",
  ),
  ...(proceduresFor({ platform }).diskLatency === undefined ? [] : [evidenceStep("disk-latency", platform)]),
];
const KEEP_FSYNC = "Do not set --unsafe-no-fsync: a power loss would then damage the files.";

export const HOST_ADVICE = {
  "disk-full": ({ situation }) => ({
    dataAtRisk: "unknown",
    risk: "etcd does not acknowledge a write that it cannot store, but its files were not checked.",
    avoid: [
      "Do not delete WAL files or anything else under member/ to make space: etcd needs them to start.",
      "Do not defragment now: that writes a second copy of the database. This is not the NOSPACE alarm.",
    ],
    fix: [
      onHost(
        situation,
        "See whether blocks or inodes have run out. etcd reserves 64 MB at once for each WAL file.",
        `df -h ${directories(situation)}; df -i ${directories(situation)}`,
      ),
      step("Enlarge the volume, or move other files off it, such as logs, images and old backups."),
      startAndCheck(situation),
    ],
    drill: "",
  }),
  // https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#replace-a-failed-machine
  "disk-error": ({ situation }) => ({
    dataAtRisk: "unknown",
    risk: "A failing disk can damage the files. No data is lost if the other members have a quorum and the same data.",
    avoid: ["Do not repair the file system before you have a copy of the data directory.", KEEP_DATA],
    fix: [
      ...copyFirst(situation),
      step("Stop etcd, and copy its data directory to another disk."),
      step("Look for the reason in the kernel's log and in the mount's options, and repair or replace the volume."),
      step("Run `quorum-lab diagnose` on the copy, to see whether etcd will start on it."),
      ...onlyIf("If the hardware has failed", [quorumStep(situation), ...replaceSteps(situation, true)]),
    ],
    drill: "replace-lost-member",
  }),
  "permission-denied": ({ situation }) =>
    harmless(
      "member-does-not-start",
      [
        onHost(situation, "See who owns the files.", `ls -ld ${directories(situation)}`),
        onHost(
          situation,
          "Give the files to ETCD_USER, the user that runs etcd: User= in its unit, or runAsUser in its pod. A restore or a copy as root is the usual cause. For a container, use the path of the volume on the host.",
          `chown -RH ETCD_USER ${directories(situation)} && chmod -R u+rwX ${directories(situation)}`,
        ),
        step(
          "If the directory does not exist, create it first. If its owner was right, check the path in the error, the directories above it, and SELinux.",
        ),
        startAndCheck(situation),
      ],
      "Do not use chmod 777: every user of the host could then read all keys.",
    ),
  "address-in-use": ({ errors, situation }) =>
    harmless("", [
      onHost(
        situation,
        "As root, find the process. It is often a second etcd, from a package or an old container.",
        `ss -ltnp 'sport = :${/:(\d{1,5}): bind/.exec(errors)?.[1] ?? "PORT"}'`,
      ),
      ...copyFirst(situation),
      step(
        "Stop it if it is not needed, or give this member another port. If there is none, two of etcd's own --listen URLs overlap.",
      ),
      startAndCheck(situation),
    ]),
  "data-directory-locked": ({ situation }) =>
    harmless(
      "",
      [
        onHost(situation, "As root, see which process has locked member/snap/db or the WAL.", "lslocks --notruncate"),
        ...copyFirst(situation),
        step(
          "If it is another process, stop it. If it is this etcd, it is still opening the database: wait, and give its startup probe more time.",
        ),
      ],
      "Do not copy the files to get around the lock: two processes would then be the same member.",
    ),
  // https://github.com/etcd-io/etcd/issues/2928 and https://github.com/etcd-io/etcd/issues/12603
  "file-descriptors-exhausted": ({ situation }) =>
    harmless("", [
      onHost(
        situation,
        "While etcd runs, count its connections by client. Repair a client whose number keeps growing: it does not close them.",
        "ss -Htn '( sport = :2379 )' | awk '{sub(/:[0-9]+$/, \"\", $5); print $5}' | sort | uniq -c | sort -n",
      ),
      step(
        "Raise etcd's limit of open files. For a unit of systemd, set LimitNOFILE=65536 under [Service]: the ulimit of your shell does not apply to it. For a container, raise the limit of its runtime.",
      ),
      startAndCheck(situation),
    ]),
  // https://etcd.io/docs/current/op-guide/hardware/#memory
  "out-of-memory": ({ situation }) =>
    harmless("", [
      step("Raise etcd's memory limit, or free memory on the host. 8 GB is usually enough."),
      step(
        "If it happens again, count keys and watchers: millions of keys and thousands of watchers need 16 to 64 GB.",
      ),
      ...checkFilesAndStart(situation),
    ]),
  "host-out-of-memory": ({ situation }) =>
    harmless("", [
      onHost(
        situation,
        "See how much memory is available, and which processes use the most.",
        "free -m; ps -eo rss,comm --sort=-rss | head",
      ),
      step("Give the host more memory, or limit those processes, or move them to another host."),
    ]),
  "slow-disk": ({ situation }) => harmless("slow-disk", diskSteps(situation), KEEP_FSYNC),
  "leader-overloaded": ({ situation }) =>
    harmless(
      "slow-disk",
      [
        step("Check the host's CPU usage and etcd's CPU limit. If neither is exhausted, suspect the disk."),
        ...diskSteps(situation),
      ],
      KEEP_FSYNC,
    ),
  // https://github.com/etcd-io/etcd/issues/7051
  "clock-drift": () => harmless("", [step("Compare the hosts' clocks, and turn on time synchronization on each.")]),
  // https://kubernetes.io/docs/setup/production-environment/container-runtimes/#containerd-systemd
  "stopped-by-signal": ({ situation }) =>
    harmless("", [
      step(
        "If nobody stopped etcd on purpose, read the log of the kubelet or of systemd at that time. A failed probe is one reason.",
      ),
      ...copyFirst(situation),
      step(
        "If other pods of a new node restart too, compare the cgroup drivers. kubeadm's default is systemd, which needs SystemdCgroup = true in runc's options in /etc/containerd/config.toml. Restart containerd after you change it.",
      ),
    ]),
} satisfies Record<string, Adviser>;
