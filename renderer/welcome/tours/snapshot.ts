/** A snapshot of the reader's is copied to a host, checked and really restored: then every view, and etcdctl, shows what it holds. */
import { chooseFile } from "../../parts/choose-file.ts";
import { lab, screen, snapshots } from "../../state/app.ts";
import { snapshotText as t } from "../../text/welcome.ts";
import type { Tour } from "../tour.ts";
import { allServe } from "./observed.ts";

const COPY = { host: "m1", path: "/root/mine.db" };
const FOLDER = "/var/lib/etcd-mine";

function showCopy(): void {
  screen.selection = { kind: "snapshot", ...COPY };
}

async function bringFile(): Promise<void> {
  const file = await chooseFile("");
  if (file === undefined) return;
  const { damage } = await snapshots.receive(file, COPY);
  if (damage === null) return;
  showCopy();
  throw new Error(t.damaged(file.name));
}

function restoreLine(): string {
  // a copy of a member's database has no checksum at its end
  const unchecked = snapshots.find(COPY)?.digest === "none" ? " --skip-hash-check" : "";
  return [
    `etcdutl snapshot restore ${COPY.path} --data-dir ${FOLDER}${unchecked}`,
    `sed -i 's|^data-dir:.*|data-dir: ${FOLDER}|' /etc/etcd/etcd.conf.yml`,
    "systemctl restart etcd",
  ].join(" && ");
}

async function runsOnCopy(): Promise<boolean> {
  const { directory } = await lab.call("disk.files", { host: COPY.host });
  // the configuration names the folder a moment before the member runs on it
  const revision = lab.member(COPY.host)?.raft?.revision ?? 0;
  return directory === FOLDER && allServe() && revision >= (snapshots.find(COPY)?.report?.revision ?? 0);
}

export const snapshotTour: Tour = {
  // it may hold secrets: without a certificate no other user of this machine reads them
  shape: { voters: 1, tls: true },
  steps() {
    const copy = snapshots.find(COPY);
    return [
      {
        ...t.choose(snapshots.received),
        view: "snapshots",
        at: [],
        press: { label: t.chooseIt, run: bringFile },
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
