/**
 * Compares our etcdctl and etcdutl with those of the newest 3.7: their output for a member, and the help of every
 * command.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { etcdctl } from "../../../core/programs/etcdctl/index.ts";
import { etcdutl } from "../../../core/programs/etcdutl/index.ts";
import { ALIKE, masked, ours, theirs } from "../etcdctl-lines.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { type ProgramOutcome, runProgram } from "../program-run.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";
import { outcomeOf } from "../harness/run.ts";
import { scenario } from "../../scenario.ts";

const release = newestOf("3.7");

const OF_TODAY = [
  "endpoint status -w fields",
  "endpoint status -w json",
  "endpoint status -w table",
  "endpoint hashkv -w json",
  "get a -w json --hex",
  "get a --keys-only -w json",
  "member list -w json --hex",
  "member list -w fields",
  "put z 0",
  "get a --from-key --sort-by VALUE --stream",
  "auth status",
  "downgrade validate 3.6",
  "downgrade validate 3.5",
  "version",
];

/** Our tables keep the borders that all our releases have used, so only their cells are compared. */
function cells(outcome: ProgramOutcome): ProgramOutcome {
  const rows = Buffer.from(outcome.stdout, "latin1").toString().replaceAll("│", "|").split("\n");
  const stdout = rows.filter((row) => !/^(?:[┌├└]─|\+-)/.test(row)).join("\n");
  // page utilization depends on when the database was committed
  return masked({ ...outcome, stdout: stdout.replace(/(?<="(?:leader|dbSize\w*)" ?: ?)\d+|\d+ kB|\d+%/gi, "N") });
}

/**
 * Extracts headings, commands, and flags with their types and defaults. The descriptions are worded differently in our
 * help.
 */
function layout({ code, stdout, stderr }: ProgramOutcome): ProgramOutcome {
  const bones = (text: string): string =>
    text
      .replace(/^(?!Usage:|Error:|Unknown help)[^]*?\n\n(?=Usage:)/, "")
      .replace(/^Examples:\n(?: {2}.*\n)*\n/m, "")
      .replace(/^( +(?:-\w, )?--\S+(?: \S+)?) {2,}.*?( \(default .*\))?$/gm, "$1$2")
      .replace(/^( {2}(?!etcd)[a-z-]+) .*?(\. Use .*)?$/gm, "$1$2");
  return { code, stdout: bones(stdout), stderr: bones(stderr) };
}

const real = (program: string, argv: readonly string[]): Promise<ProgramOutcome> =>
  outcomeOf(program, argv, { env: {} });

describe.skipIf(!isBuilt(release))(
  `our tools compared with those of etcd ${release.version} (${needsRelease(release)})`,
  () => {
    const clusters: ClusterProcesses[] = [];
    beforeAll(async () => {
      for (const kind of [release.etcd, false]) {
        clusters.push(await ClusterProcesses.create());
        await clusters
          .at(-1)!
          .startNew([kind], ["--bcrypt-cost=4", "--heartbeat-interval=20", "--election-timeout=100"]);
        await clusters.at(-1)!.members[0]!.said(/"new-storage-version":"3\.7\.0"/);
      }
    });
    afterAll(() => Promise.all(clusters.map((cluster) => cluster.end())));

    scenario("same output against a member of the same implementation", 180_000, (step) => {
      for (const [title, lines] of Object.entries({ ...ALIKE, "features added after 3.4": OF_TODAY }))
        step(title, async () => {
          const [realUrl, ourUrl] = clusters.map(({ endpoints }) => endpoints[0]!);
          for (const line of lines) {
            const [mine, reference] = await Promise.all([
              ours(ourUrl!, line, release.version),
              theirs(realUrl!, line, release.etcdctl),
            ]);
            expect.soft({ line, ...cells(mine) }).toEqual({ line, ...cells(reference) });
          }
          // two of the five leases expire after a second, and each expiry appends an entry: only then are the logs
          // equally long
          if (title === "leases")
            for (const url of [realUrl!, ourUrl!])
              await expect
                .poll(async () => (await ours(url, "lease list")).stdout, { timeout: 20_000 })
                .toMatch(/^found 3 leases/);
        });
    });

    it.each([
      ["etcdctl", etcdctl, release.etcdctl, ["options", "get --bogus", "help bogus", "bogus", "lease", "completion"]],
      ["etcdutl", etcdutl, release.etcdutl, ["defrag", "bogus", "version"]],
    ])("%s has the same commands, flags and help layout", async (_name, program, path, others) => {
      const compare = async (argv: readonly string[]): Promise<string> => {
        const reference = await real(path, argv);
        expect.soft({ argv, ...layout(await runProgram(program, argv)) }).toEqual({ argv, ...layout(reference) });
        return reference.stdout;
      };
      const walk = async (way: readonly string[]): Promise<void> => {
        const lists = (await compare([...way, "--help"])).matchAll(/^.* [cC]ommands:?\n((?: {2}.*\n)+)/gm);
        for (const [, list] of lists)
          for (const [name] of list!.matchAll(/(?<=^ {2})\S+/gm)) await walk([...way, name]);
      };
      await walk([]);
      for (const line of others) await compare(line.split(" "));
    });
  },
);
