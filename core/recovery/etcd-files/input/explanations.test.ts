import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { pack } from "../../../contract/recording/pack.ts";
import { Wal } from "../../../etcd/wal/wal.ts";
import { fixtureBytes } from "../../backup/testing/backups.ts";
import { tar, zip, zstd } from "../../backup/testing/containers.ts";
import { TestInputs } from "../../backup/testing/inputs.ts";
import { looksLikeBackup } from "./index.ts";

const inputs = new TestInputs();
afterAll(() => inputs.close());

const text = (content: string): Buffer => Buffer.from(content, "latin1");
const hex = (digits: string): Buffer => Buffer.from(digits, "hex");
const tarGz = async (files: Record<string, Buffer | string>): Promise<Buffer> => gzipSync(await tar(files));
const start = fixtureBytes("encrypted").subarray(0, 20_000);
const sqlite = text("SQLite format 3\0\x10\0");
const raftSnapshot = text('\x08\xb1\xc2\x03\x12\xa0\x01\n\x80\x01{"Root":{');
const walDirectory = join(inputs.backups.directory, "wal");
await (await Wal.create(nodeDisk, walDirectory, undefined, { segmentBytes: 4096 })).close();
const SEGMENT = "0000000000000000-0000000000000000.wal";
const segment = readFileSync(join(walDirectory, SEGMENT));

test.each<[string, Buffer, RegExp]>([
  ["age", text("age-encryption.org/v1\n-> X25519 a\n"), /it is encrypted with age.*age --decrypt/],
  ["armored age", text("-----BEGIN AGE ENCRYPTED FILE-----\r\nYWdl"), /encrypted with age/],
  ["armored age in UTF-16", Buffer.from("\ufeff-----BEGIN AGE ENCRYPTED FILE-----", "utf16le"), /encrypted with age/],
  ["SQLite", sqlite, /it is a SQLite database.*kine/],
  [
    "k0s with kine",
    await tarGz({ "k0s.yaml": "", "kine-state-backup.db": sqlite }),
    /kine-state-backup.db is a SQLite/,
  ],
  ["Velero", await tarGz({ "resources/pods/namespaces/shop/web.json": "{}" }), /it is a Velero backup/],
  ["OpenShift's resources", await tarGz({ "static-pod-resources/a": "a" }), /OpenShift.*snapshot_\*\.db/],
  ["a Gardener delta", gzipSync('[{"etcdEvent":{"kv":{}}}]'), /its decompressed content is a Gardener delta/],
  ["Gardener's LZW", hex("0001081c48"), /Gardener snapshot compressed with LZW/],
  ["a v2 backup", await tarGz({ "member/snap/1.snap": raftSnapshot, [`member/wal/${SEGMENT}`]: segment }), /v2 backup/],
  ["a WAL segment", segment, /write-ahead log.*whole data directory/],
  ["a .snap file", raftSnapshot, /Raft snapshot/],
  ["an encrypted zip", zip({ "a.db": start }, { flags: 1 }), /a\.db is protected by a zip password/],
  ["a zip with Deflate64", zip({ "a.db": start }, { method: 9 }), /a\.db is compressed with a zip method/],
  [
    "a sparse tar entry",
    await tar({ db: start }, { db: { pax: { "GNU.sparse.major": "1" } } }),
    /db is stored as a sparse/,
  ],
  ["zstd with a huge window", zstd(start, 30), /zstd -d --long=31/],
  ["xz", hex("fd377a585a000004"), /xz -dc/],
  ["bzip2", text("BZh91AY&SY"), /bzip2 -dc/],
  ["LZ4", hex("04224d1864"), /lz4 -d/],
  ["7z", hex("377abcaf271c00"), /7z x/],
  [".Z", hex("1f9d9000"), /compress \(\.Z\)/],
  ["too many containers", [1, 2, 3, 4, 5, 6].reduce((bytes) => gzipSync(bytes), start), /nested in too many/],
  ["an empty file", text(""), /it is empty/],
  ["an empty gzip", gzipSync(""), /its decompressed content is empty/],
  ["an HTML page", Buffer.from("\ufeff\r\n<!DOCTYPE html><title>403</title>"), /failed download/],
  ["an error from S3", text('<?xml version="1.0"?><Error><Code>AccessDenied</Code>'), /failed download/],
])("%s is explained", async (_, bytes, message) => {
  const refusal = await inputs.refusal(bytes);
  expect(refusal).toMatch(/^unsupported: NAME: /);
  expect(refusal).toMatch(message);
  expect(await looksLikeBackup(inputs.backups.file(bytes))).toBe(true);
});

test("the lab's own files are explained, and do not look like backups", async () => {
  const recording = Buffer.from(await pack('{"format":"quorum-lab-recording","version":2}\n'));
  const lab = await tarGz({ "manifest.json": JSON.stringify({ format: "quorum-lab" }, null, 1), "lab/db": start });
  expect(await inputs.refusal(recording)).toMatch(/^unsupported: .*`quorum-lab open FILE`/);
  expect(await inputs.refusal(lab)).toMatch(/^unsupported: .*`quorum-lab lab open FILE`/);
  for (const bytes of [recording, lab]) expect(await looksLikeBackup(inputs.backups.file(bytes))).toBe(false);
});

test("anything else is not recognized", async () => {
  const path = inputs.backups.file("kind: Pod\n", "snapshot.db");
  expect(await inputs.refusal(path)).toBe(
    "unrecognized: NAME: it is not an etcd snapshot or database, nor an archive of one.",
  );
  expect(await inputs.refusal(zip({ "a.html": "<html>", "b.txt": "b" }))).toBe(
    "unrecognized: NAME: the archive contains no etcd database. Its files: a.html, b.txt.",
  );
  for (const other of [path, `${path}.missing`, walDirectory]) expect(await looksLikeBackup(other)).toBe(false);
  expect(await looksLikeBackup(inputs.backups.file(start))).toBe(true);
});
