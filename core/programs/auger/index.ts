/**
 * auger: decodes and encodes Kubernetes objects in their etcd storage format. Commands and flags follow etcd-io/auger.
 */
import { readFileSync } from "../../base/platform/permissions/fs.ts";
import { readErrorText } from "../../base/platform/errno-text.ts";
import { encodeStored, readObject } from "../../kubernetes/schema/index.ts";
import { type Command, Exit, ExitError, runCommand } from "../cobra/command.ts";
import type { FlagDefinition, FlagKind, FlagSet } from "../cobra/flags.ts";
import { cobraHelp, cobraUsage } from "../cobra/usage.ts";
import { goFileError } from "../go/file-error.ts";
import type { Program, ProgramIo } from "../program.ts";
import { analyze, checksum, extract, FIELD_NAMES, inDatabase } from "./database.ts";
import { failure, objectIn, formatStoredValue } from "./values.ts";
import { parseObjectYaml } from "../../kubernetes/server/objects/yaml-object.ts";

/** @param names the long name and the shorthand, such as "file f" */
function flag(
  names: string,
  usage: string,
  kind: FlagKind = "string",
  value = kind === "string" ? "" : kind === "bool" ? "false" : "0",
): FlagDefinition {
  const [name, shorthand] = names.split(" ");
  return { name: name!, ...(shorthand !== undefined && { shorthand }), kind, default: value, usage };
}

const output = flag("output o", "Output format: yaml or json", "string", "yaml");
const database = flag("file f", "Path to a member's database or a snapshot file");
const revision = flag("revision r", "Read the keys as of this revision (0: latest)", "int");

function contentOf(io: ProgramIo, file: string): Buffer {
  try {
    return readFileSync(io.path(file));
  } catch (error) {
    throw failure(readErrorText(file, error));
  }
}

/** Without the line break that `etcdctl get` adds. */
async function inputOf(io: ProgramIo, file: string): Promise<Buffer> {
  const parts: Buffer[] = [];
  if (file !== "" && file !== "-") parts.push(contentOf(io, file));
  else for await (const part of io.stdin) parts.push(part);
  const data = Buffer.concat(parts);
  if (data.length === 0) throw failure("no input data");
  return data.at(-1) === 0x0a ? data.subarray(0, -1) : data;
}

async function decode(flags: FlagSet, io: ProgramIo): Promise<void> {
  const data = await inputOf(io, flags.string("file"));
  const object = objectIn(data);
  io.stdout.write(
    flags.bool("meta-only")
      ? `TypeMeta.APIVersion: ${object.apiVersion}\nTypeMeta.Kind: ${object.kind}\n`
      : formatStoredValue(data, flags.string("output"), io),
  );
}

async function encode(flags: FlagSet, io: ProgramIo): Promise<void> {
  const format = flags.string("format");
  if (format !== "yaml" && format !== "json")
    throw failure(`--format takes yaml or json, not ${format}; name a file with --file`);
  const text = (await inputOf(io, flags.string("file"))).toString();
  const { object, unknown } = readObject(parseObjectYaml(`${text}\n`) as Parameters<typeof readObject>[0]);
  // `decode` knows more fields than can be encoded, so a round trip could lose them unnoticed.
  if (unknown.length > 0) io.stderr.write(`warning: not encoded: ${unknown.join(", ")}\n`);
  io.stdout.write(encodeStored(object));
}

function command(
  use: string,
  short: string,
  flags: readonly FlagDefinition[],
  work: (flags: FlagSet, io: ProgramIo) => Promise<void>,
): Command {
  const run = async (given: FlagSet, io: ProgramIo): Promise<number> => {
    try {
      await work(given, io);
      return Exit.Success;
    } catch (error) {
      // errors for an invalid object, an invalid database or a missing file already have a clear message
      if (error instanceof ExitError || !(error instanceof Error) || error instanceof TypeError || io.signal.aborted)
        throw error;
      throw failure(goFileError(error) ?? error.message);
    }
  };
  return { use, short, flags, run };
}

const tree: Command = {
  use: "auger",
  short: "Decodes and encodes Kubernetes objects stored in etcd",
  wholeNames: true,
  commands: [
    {
      ...command(
        "decode",
        "Decodes a stored value and prints the object",
        [
          output,
          flag("file f", "Read from this file instead of stdin"),
          flag("meta-only", "Print only the API version and kind", "bool"),
        ],
        decode,
      ),
      example: "etcdctl get /registry/pods/default/web --print-value-only | auger decode",
    },
    {
      ...command(
        "encode",
        "Encodes an object in its storage format",
        [
          flag("format f", "Input format: yaml or json", "string", "yaml"),
          flag("file", "Read from this file instead of stdin"),
        ],
        encode,
      ),
      example: "auger encode < pod.yaml | etcdctl put /registry/pods/default/web",
    },
    command(
      "extract",
      "Prints an object from a database file, or lists the keys if --key is not set",
      [
        database,
        output,
        revision,
        flag("key k", "Key to extract; keys deleted since the last compaction are found too"),
        flag("version v", "Version of the key to extract (default: latest)"),
        flag("list-versions", "List the versions of the key", "bool"),
        flag("raw", "Print the stored value without decoding it", "bool"),
        flag("keys-by-prefix", "List only keys with this prefix"),
        flag("fields", `Fields to list for each key: ${FIELD_NAMES.join(", ")}`, "string", "key"),
      ],
      inDatabase(extract),
    ),
    command(
      "analyze",
      "Reports which object types and objects use the most space in a database",
      [database],
      inDatabase(analyze),
    ),
    command("checksum", "Prints a checksum of all keys and values", [database, revision], inDatabase(checksum)),
  ],
};

export const auger: Program = (io) =>
  runCommand(tree, io, { help: cobraHelp, usage: cobraUsage, usageAfterFailures: true });
