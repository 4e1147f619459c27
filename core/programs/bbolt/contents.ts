/** bbolt commands that list a database's buckets, keys and values, and check its integrity. */
import type { Bucket } from "../../etcd/bbolt/bucket.ts";
import { problemsInSteps } from "../../etcd/bbolt/check.ts";
import { atLeast, type Command, exactlyOne } from "../cobra/command.ts";
import { goQuote } from "../go/quote.ts";
import { runSteps, type Steps } from "../long-work.ts";
import { printAll } from "../print-all.ts";
import { bytesOf, formatFlag, lineOf } from "./formats.ts";
import { failure, withReadTransaction } from "./source.ts";

function bucketAt(root: Bucket, names: readonly string[]): Bucket {
  const found = names.reduce<Bucket | undefined>((outer, name) => outer?.bucket(Buffer.from(name)), root);
  if (found === undefined) throw failure("bucket not found");
  return found;
}

function* keyLines(bucket: Bucket, format: string): Iterable<Buffer> {
  for (const { key } of bucket.entries()) yield lineOf(key, format);
}

interface Structure {
  readonly name: string;
  readonly keyN: number;
  readonly buckets?: readonly Structure[];
}

function* structureOf(name: string, bucket: Bucket): Steps<Structure> {
  const buckets: Structure[] = [];
  let keyN = 0;
  for (const { key, isBucket } of bucket.entries()) {
    if (isBucket) buckets.push(yield* structureOf(key.toString(), bucketAt(bucket, [key.toString()])));
    else keyN++;
    yield;
  }
  return { name, keyN, ...(buckets.length > 0 && { buckets }) };
}

export const contentCommands: readonly Command[] = [
  {
    use: "buckets <bbolt-file>",
    short: "Lists the buckets",
    refuses: exactlyOne,
    run: withReadTransaction(({ root }, _flags, io) => printAll(io, keyLines(root, "bytes"))),
  },
  {
    use: "keys <bbolt-file> <buckets>",
    short: "Lists the keys of a bucket",
    flags: [{ ...formatFlag("format"), shorthand: "f" }],
    refuses: atLeast(2),
    run: withReadTransaction(({ root }, flags, io) =>
      printAll(io, keyLines(bucketAt(root, flags.args.slice(1)), flags.string("format"))),
    ),
  },
  {
    use: "get PATH [BUCKET..] KEY",
    short: "Prints the value of a key",
    flags: [
      formatFlag("format"),
      {
        name: "parse-format",
        kind: "string",
        default: "ascii-encoded",
        usage: "Encoding of the key argument: ascii-encoded|hex",
      },
    ],
    refuses: atLeast(3),
    run: withReadTransaction(({ root }, flags, io) => {
      const key = bytesOf(flags.args.at(-1)!, flags.string("parse-format"));
      if (key.length === 0) throw failure("key is required: key required");
      const value = bucketAt(root, flags.args.slice(1, -1)).get(key);
      if (value === undefined)
        throw failure(`Error key not found for key: ${goQuote(key)} hex: "${key.toString("hex")}"`);
      io.stdout.write(lineOf(value, flags.string("format")));
    }),
  },
  {
    use: "inspect <bbolt-file>",
    short: "Counts the keys in each bucket",
    refuses: exactlyOne,
    run: withReadTransaction(async ({ root }, _flags, io) =>
      io.stdout.write(`${JSON.stringify(await runSteps(io, structureOf("root", root)), null, 4)}\n`),
    ),
  },
  {
    use: "info <bbolt-file>",
    short: "Prints the page size",
    refuses: exactlyOne,
    run: withReadTransaction(({ pageSize }, _flags, io) => io.stdout.write(`Page Size: ${pageSize}\n`)),
  },
  {
    use: "check <bbolt-file>",
    short: "Checks the integrity of pages and the order of keys",
    refuses: exactlyOne,
    run: withReadTransaction(async (transaction, flags, io, database) => {
      const found = await runSteps(io, problemsInSteps(database, transaction));
      const problems = found.map((problem) => `${problem.replaceAll(database.path, flags.args[0]!)}\n`);
      io.stdout.write(problems.length === 0 ? "OK\n" : `${problems.join("")}${problems.length} errors found\n`);
      if (problems.length > 0) throw failure("invalid value");
    }),
  },
];
