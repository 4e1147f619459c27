/** Command lines for both the real etcdctl and ours, and masking of IDs and times in their output. */
import { VERSION_VARIABLE } from "../../core/base/platform/etcd-versions.ts";
import { etcdctl } from "../../core/programs/etcdctl/index.ts";
import { type ProgramOutcome, runProgram } from "./program-run.ts";
import { outcomeOf } from "./harness/run.ts";

export type Line = string | { readonly line: string; readonly stdin: string };

/**
 * Commands with the same output in 3.4, 3.6 and 3.7. The order matters, because each uses the state left by earlier
 * ones.
 */
export const ALIKE: Readonly<Record<string, readonly Line[]>> = {
  "keys and values": [
    "put a 1",
    "put a 2 --prev-kv",
    { line: "put b", stdin: "from stdin\n" },
    "put b",
    "put",
    "put a --ignore-value",
    "put a b --ignore-value",
    "put a b --lease zz",
    "put a b --lease 12345",
    "put k -- -v",
    "put a 3 -w json",
    "put a 4 -w fields --prev-kv",
    "put a 5 -w table",
    "put a 5 -w bogus",
    "put a 6 --hex --prev-kv",
    "get a",
    "get a -w json",
    "get a -w fields",
    "get a -w table",
    "get a --hex",
    "get a --hex -w json",
    "get missing",
    "get missing -w json",
    "get a z --limit 1 -w json",
    "get a --keys-only",
    "get a --prefix --from-key",
    "get a b --prefix",
    "get a --order x",
    "get a --sort-by x",
    "put sorted/1 b",
    "put sorted/2 c",
    "put sorted/3 a",
    // without a sort order, the limit is applied first
    "get sorted/ --prefix --sort-by VALUE --limit 1",
    "get sorted/ --prefix --sort-by VALUE --limit 1 --order ASCEND",
    "del sorted/ --prefix",
    "get a --print-value-only",
    "get a --print-value-only -w json",
    "get a --rev 10000",
    "get a --prefix -w json -w fields",
    "-w json get a",
    "get a -wjson",
    "del",
    "del a b c",
    "del missing",
    "del a --prev-kv",
    "del a -w json",
    "del a -w fields",
    "del a -w table",
    "compaction",
    "compaction x",
    "compaction 3",
    "compaction 3",
    "compaction 5000",
    "compaction 4 --physical",
    "get a --rev 2",
  ],
  transactions: [
    "txn x",
    "txn",
    { line: "txn", stdin: "\n\n\n" },
    { line: "txn -i", stdin: "\n\n\n" },
    { line: "txn", stdin: "bogus\n\n\n\n" },
    { line: "txn", stdin: 'foo("a") = "b"\n\n\n\n' },
    { line: "txn", stdin: 'mod("a") = b\n\n\n\n' },
    { line: "txn", stdin: 'mod("a") = "x"\n\n\n\n' },
    { line: "txn", stdin: 'mod(a) = "1"\n\n\n\n' },
    { line: "txn", stdin: 'mod("a")= "1"\n\n\n\n' },
    { line: "txn", stdin: "\nget\n\n\n" },
    { line: "txn", stdin: "\nbogus a\n\n\n" },
    { line: "txn", stdin: '\nput a "x y"\nget a\nput "key \\"with\\" space" "value \\x23"\n\n\n' },
    { line: "txn -w json", stdin: "\nget b\nput c d\n\n\n" },
    { line: "txn -w fields", stdin: 'mod("a") > "1"\n\nget a\ndel b\nput c d\n\n\n' },
    {
      line: "txn",
      stdin:
        'val("a") = "x y"\nver("a") != "0"\nc("none") = "0"\nm("a") < "100"\n\nget a --keys-only\nget --prefix a\n\nput a f\n\n',
    },
    { line: "txn", stdin: "\nput d 1\nput d 2\n\n\n" },
    { line: "txn", stdin: '  mod("a")  >  "1"  \n\n\tget a\n\n\n' },
  ],
  leases: [
    "lease grant",
    "lease grant x",
    "lease grant 0",
    "lease grant -- -1",
    "lease grant 9999999999",
    "lease grant 100",
    "lease grant 100 -w fields",
    "lease grant 100 -w table",
    "lease timetolive",
    "lease timetolive zz",
    "lease timetolive 1234",
    "lease timetolive 1234 -w fields",
    "lease keep-alive",
    "lease keep-alive zz",
    "lease keep-alive --once 1234",
    "lease keep-alive 1234",
    "lease revoke",
    "lease revoke zz",
    "lease revoke 1234",
  ],
  "members and maintenance": [
    "member list",
    "member list -w table",
    "member list -w json",
    "member add",
    "member add x",
    "member add x http://1.2.3.4:1",
    "member remove",
    "member remove zz",
    "member remove 1234",
    "member update 1234",
    "member update 1234 --peer-urls=http://127.0.0.1:1",
    "member promote",
    "member promote 1234",
    "alarm list",
    "alarm list x",
    "alarm disarm x",
    "alarm disarm",
    "move-leader",
    "move-leader zz",
    "move-leader 1234",
    "lock",
    "elect",
    "elect a",
    "elect -l a b",
    "make-mirror",
    "make-mirror a b",
    "watch",
    "watch a --",
    "get a --cert=",
  ],
};

const wordsOf = (line: string): string[] => line.split(" ");

export function theirs(url: string, line: Line, program = "etcdctl"): Promise<ProgramOutcome> {
  const { line: text, stdin } = typeof line === "string" ? { line, stdin: "" } : line;
  return outcomeOf(program, ["--endpoints", url, ...wordsOf(text)], {
    env: { PATH: process.env.PATH, ETCDCTL_API: "3" },
    input: stdin,
    encoding: "latin1",
  });
}

export function ours(url: string, line: Line, version = "3.6.14"): Promise<ProgramOutcome> {
  const { line: text, stdin } = typeof line === "string" ? { line, stdin: "" } : line;
  return runProgram(etcdctl, ["--endpoints", url, ...wordsOf(text)], stdin, { [VERSION_VARIABLE]: version });
}

export function masked({ code, stdout, stderr }: ProgramOutcome): ProgramOutcome {
  const settle = (text: string): string =>
    text
      .split("\n")
      .filter((entry) => !entry.startsWith('{"level":')) // log lines contain timestamps and etcd source locations
      .join("\n")
      .replace(/127\.0\.0\.1:\d{4,5}/g, "ADDRESS")
      // 3.6 uses the schema's field names for a transaction's responses
      .replace(
        /"Response(Range|Put|DeleteRange)":/g,
        (_, name: string) => `"response${name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}":`,
      )
      .replace(/"(cluster_id|member_id|ID|raft_term)":\d+/g, '"$1":N')
      .replace(/"(ClusterID|MemberID|RaftTerm|ID)" : \d+/g, '"$1" : N')
      .replace(/\b[0-9a-f]{14,16}\b/g, "ID")
      .replace(/-{8,}|(?<=\|) +| +(?=\|)/g, "-")
      .replace(/took = [\d.]+[mµn]?s|took = [\d.]+\S+s/g, "took = T");
  return { code, stdout: settle(stdout), stderr: settle(stderr) };
}
