/** Tour: copy the user's snapshot to a host, verify it and restore it, so that every view and etcdctl show its data. */
import { chooseFile } from "../../parts/choose-file.ts";
import { lab, screen, snapshots } from "../../state/app.ts";
import { snapshotText as t } from "../../text/welcome.ts";
import type { Tour } from "../tour.ts";
import { allServe } from "./observed.ts";

const COPY = { host: "m1", path: "/root/mine.db" };
const DATA_DIR = "/var/lib/etcd-mine";

function showCopy(): void {
  screen.selection = { kind: "snapshot", ...COPY };
}

async function uploadFile(): Promise<void> {
  const file = await chooseFile("");
  if (file === undefined) return;
  const { damage } = await snapshots.receive(file, COPY);
  if (damage === null) return;
  showCopy();
  throw new Error(t.damaged(file.name));
}

function restoreLine(): string {
  // A copy of a member's database has no checksum appended.
  const unchecked = snapshots.find(COPY)?.digest === "none" ? " --skip-hash-check" : "";
  return [
    `etcdutl snapshot restore ${COPY.path} --data-dir ${DATA_DIR}${unchecked}`,
    `sed -i 's|^data-dir:.*|data-dir: ${DATA_DIR}|' /etc/etcd/etcd.conf.yml`,
    "systemctl restart etcd",
  ].join(" && ");
}

async function runsOnCopy(): Promise<boolean> {
  const { directory } = await lab.call("disk.files", { host: COPY.host });
  // The configuration names the new directory shortly before the member is running on it.
  const revision = lab.member(COPY.host)?.raft?.revision ?? 0;
  return directory === DATA_DIR && allServe() && revision >= (snapshots.find(COPY)?.report?.revision ?? 0);
}

export const snapshotTour: Tour = {
  // The snapshot may contain secrets. mTLS keeps other users of this computer from reading them.
  shape: { voters: 1, tls: true },
  steps() {
    const copy = snapshots.find(COPY);
    return [
      {
        ...t.choose(snapshots.received),
        view: "snapshots",
        at: [],
        press: { label: t.chooseIt, run: uploadFile },
        until: () => copy?.state === "sound",
      },
      { ...t.sound(copy?.report ?? null), view: "snapshots", at: ["details"], begin: showCopy },
      {
        ...t.restore,
        view: "snapshots",
        at: ["terminal"],
        type: { host: COPY.host, line: restoreLine() },
        until: runsOnCopy,
      },
      { ...t.look, view: "keys", at: ["give-user", "key-list"] },
    ];
  },
};
