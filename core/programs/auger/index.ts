/** auger: Kubernetes' objects as etcd has them, read and written by people. Its commands and flags are those of etcd-io/auger. */
import { parse, stringify } from "yaml";
import { Database } from "../../etcd/bbolt/database.ts";
import { decodeStored, encodeStored, readObject } from "../../kubernetes/schema/index.ts";
import { nodeDisk } from "../../ground/platform/node/disk.ts";
import { KeyValue } from "../../ground/proto/gen/mvccpb.ts";
import { ExitError } from "../cobra/command.ts";
import type { Program, ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";
import { readFileSync } from "../../ground/platform/rights/fs.ts";

const USAGE = `Inspect and analyze kubernetes objects in binary storage
encoding used with etcd 3+ and boltdb.

Usage:
  auger decode [-o yaml|json] [-f FILE]      etcdctl get /registry/pods/default/web | auger decode
  auger encode [-f FILE]                     cat pod.yaml | auger encode | etcdctl put /registry/pods/default/web
  auger extract -f DB [-k KEY] [-o FORMAT]   reads a database or a snapshot; without a key it lists the keys
`;

async function inputOf(io: ProgramIo, file: string | undefined): Promise<Buffer> {
  if (file !== undefined && file !== "-") return readFileSync(io.path(file));
  const parts: Buffer[] = [];
  for await (const part of io.stdin) parts.push(part);
  return Buffer.concat(parts);
}

/** The value among what `etcdctl get` prints: the key's line goes before it, a line break after. */
function valueIn(data: Buffer): Buffer {
  const encrypted = data.indexOf("k8s:enc:");
  if (encrypted >= 0)
    throw new Error(
      `the value is encrypted at rest (${/k8s:enc:\w+:v\d:[^:]*/.exec(data.toString("latin1"))?.[0] ?? "k8s:enc"}): only the API server has the key`,
    );
  const start = data.indexOf("k8s\0");
  const from = start >= 0 ? start : data.indexOf("{");
  if (from < 0) throw new Error("error decoding from stdin: no Kubernetes object found");
  const end = data.at(-1) === 0x0a ? data.length - 1 : data.length;
  return data.subarray(from, end);
}

function written(value: Buffer, format: string): string {
  if (format !== "yaml" && format !== "json") throw new Error(`invalid output format ${format}: one of yaml, json`);
  const object = decodeStored(value);
  return format === "json" ? `${JSON.stringify(object)}\n` : stringify(object, { lineWidth: 0 });
}

const UNREAD = Buffer.alloc(0);

async function extract(io: ProgramIo, file: string, key: string | undefined, format: string): Promise<void> {
  const database = await whenUnlocked(io, () => Database.open(nodeDisk, io.path(file), { readOnly: true, shared: true }));
  const transaction = database.beginRead();
  try {
    const last = new Map<string, Buffer | undefined>();
    for (const { key: revision, value } of transaction.bucket(Buffer.from("key"))?.entries() ?? []) {
      const pair = KeyValue.decode(value);
      const name = pair.key.toString();
      // a revision that ends in t is a deletion; a value that is kept holds its whole page
      last.set(name, revision.length > 17 ? undefined : name === key ? pair.value : UNREAD);
    }
    if (key === undefined) {
      for (const [name, value] of [...last].sort(([a], [b]) => (a < b ? -1 : 1))) if (value !== undefined) io.stdout.write(`${name}\n`);
      return;
    }
    const value = last.get(key);
    if (value === undefined) throw new Error(`key not found: ${key}`);
    io.stdout.write(written(valueIn(value), format));
  } finally {
    transaction.rollback();
    await database.close();
  }
}

export const auger: Program = async (io) => {
  const [verb, ...rest] = io.argv;
  const flag = (short: string, long: string): string | undefined => {
    const at = rest.findIndex((word) => word === short || word === long || word.startsWith(`${long}=`));
    return at < 0 ? undefined : rest[at]!.startsWith(`${long}=`) ? rest[at]!.slice(long.length + 1) : rest[at + 1];
  };
  const file = flag("-f", "--file");
  const format = flag("-o", "--output") ?? "yaml";
  try {
    if (verb === "decode") io.stdout.write(written(valueIn(await inputOf(io, file)), format));
    else if (verb === "encode")
      io.stdout.write(encodeStored(readObject(parse((await inputOf(io, file)).toString("utf8")) as Parameters<typeof readObject>[0]).object));
    else if (verb === "extract" && file !== undefined) await extract(io, file, flag("-k", "--key"), format);
    else {
      io.stderr.write(USAGE);
      return verb === undefined || /^(help|-h|--help)$/.test(verb) ? 0 : 1;
    }
    return 0;
  } catch (error) {
    // what is no object, no database or no file says so itself
    if (error instanceof ExitError) return error.exitCode;
    if (!(error instanceof Error) || error instanceof TypeError) throw error;
    io.stderr.write(`Error: ${error.message}\n`);
    return 1;
  }
};
