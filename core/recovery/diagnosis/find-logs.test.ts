import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { expect, it, onTestFinished } from "vitest";
import { tar } from "../backup/testing/containers.ts";
import { FILES_MAX } from "../etcd-files/input/members.ts";
import { diagnose } from "./diagnose.ts";
import { at, failure, idsOf } from "./testing/logs.ts";

function directoryOf(files: Record<string, string | Buffer>): string {
  const root = mkdtempSync(join(tmpdir(), "find-logs-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return root;
}

it("offers the logs of etcd's clients to the rules, and lists only logs with a known message", async () => {
  const error = "etcdserver: request timed out";
  const klog = `E0305 10:00:00.000000       1 status.go:71] ${error}\n`;
  const clients = {
    "journal/kubelet.log": `Mar 05 10:00:00 cp1 kubelet[88]: ${klog}`,
    "patroni/patroni.log": `2026-03-05 10:00:00,119 ERROR: ${error}\n`,
    "pods/kube-system_kube-apiserver-cp1_1/kube-apiserver/0.log": `${at(0)} stderr F ${klog}`,
    "pods/kube-system_kube-apiserver-cp1_1/kube-apiserver/0.log.20260305.gz": gzipSync(`${at(0)} stderr F ${klog}`),
  };
  const path = directoryOf({ ...clients, "pods/shop_web_1/web/0.log": `${at(0)} stdout F GET /\n` });
  const { logs } = await diagnose([{ path, name: "." }]);
  expect(logs.map(({ file }) => file).sort()).toEqual(Object.keys(clients));
});

it("reads a component's log of one line in a directory and in an archive", async () => {
  const files = {
    "kube-system_kube-apiserver-cp1_aaaa/kube-apiserver/0.log": `${at(0)} stderr F Serving securely on [::]:6443\n`,
    "kube-system_kube-apiserver-cp1_bbbb/kube-apiserver/0.log": `${at(300)} stderr F Error: unknown flag: --a\n`,
  };
  for (const path of [directoryOf(files), join(directoryOf({ "pods.tar": await tar(files) }), "pods.tar")])
    expect((await diagnose([{ path }])).verdict).toMatch(/^The API server ended .*unknown flag: --a$/);
});

it("names every file that it did not use, up to a limit", async () => {
  const others = Object.fromEntries(Array.from({ length: 12 }, (_, n) => [`web/${n}.log`, "GET /\n"]));
  const path = directoryOf({ "etcd.log": CORRUPT, "empty.log": "", ...others });
  symlinkSync(join(path, "web"), join(path, "linked"), "junction");
  expect((await diagnose([{ path, name: "logs" }])).notes).toEqual([
    expect.stringMatching(
      /^logs has 12 files in which no line is a known message: (?:web\/\d+\.log, ){10}and 2 more\.$/,
    ),
    "logs/empty.log is empty.",
    "logs/linked is a link to a directory. To read it, name it.",
  ]);
});

it("names a link in an archive, such as one of /var/log/containers", async () => {
  const archive = pack();
  archive.entry({ name: "etcd.log", type: "symlink", linkname: "../pods/0.log" });
  archive.finalize();
  const path = join(directoryOf({ "a.tar": await buffer(archive) }), "a.tar");
  await expect(diagnose([{ path, name: "a.tar" }])).rejects.toThrow("a.tar/etcd.log is a symbolic link.");
});

const CORRUPT = `${failure(0, "walpb: crc mismatch")}\n`;
/** It allows 1,024 short lines. */
const options = { limitBytes: 8 * 1024 ** 2 };

it.each([
  ["empty lines", "\n".repeat(5000)],
  ["short lines", "a\r".repeat(5000)],
  ["short records on one line", `${'{"}'.repeat(5000)}\n\n`],
  ["short rows of CSV", `time,message\n${",a\n".repeat(5000)}`],
  ["empty lines in a string of JSON", JSON.stringify([{ timestamp: at(0), line: "\n".repeat(5000) }])],
])("refuses a file of %s", async (_, text) => {
  await expect(diagnose([{ name: "log", text }], options)).rejects.toThrow(
    "log has too many empty or very short lines",
  );
});

it("limits the short lines of all files together, and still reads the log among them", async () => {
  const short = "\n".repeat(1800);
  const report = await diagnose([{ path: directoryOf({ a: short, b: short, c: CORRUPT.repeat(3000) }) }], options);
  expect(idsOf(report)).toEqual(["wal-corrupt"]);
  expect(report.notes.filter((note) => note.includes("very short lines"))).toHaveLength(1);
});

it("asks for the log itself if an archive has too many files", async () => {
  const header = (await tar({ empty: "" })).subarray(0, 512);
  const root = directoryOf({ "bundle.tar": Buffer.concat(Array<Buffer>(FILES_MAX + 1).fill(header)) });
  await expect(diagnose([{ path: join(root, "bundle.tar") }])).rejects.toThrow(/20,000 files.* the log of etcd/);
});

it("diagnoses a log that comes before too many other files, with a note", async () => {
  const [log, header] = [
    (await tar({ "etcd.log": CORRUPT })).subarray(0, -1024),
    (await tar({ empty: "" })).subarray(0, 512),
  ];
  const root = directoryOf({ "bundle.tar": Buffer.concat([log, ...Array<Buffer>(FILES_MAX + 1).fill(header)]) });
  const report = await diagnose([{ path: join(root, "bundle.tar") }]);
  expect(idsOf(report)).toEqual(["wal-corrupt"]);
  expect(report.notes.filter((note) => note.includes("first 20,000 files"))).toHaveLength(1);
});
