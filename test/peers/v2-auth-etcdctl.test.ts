/**
 * Compares the v2 user, role and auth commands of our etcdctl and of real 3.4, each against a real 3.4 member and
 * against ours.
 */
import { afterEach, describe, expect, it, vi } from "vitest";
import { etcdctl } from "../../core/programs/etcdctl/index.ts";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import { havePeers, needsPeers, realEtcdctl, realMinor } from "./harness/programs.ts";
import { type ProgramOutcome, runProgram } from "./program-run.ts";
import { outcomeOf } from "./harness/run.ts";

vi.setConfig({ testTimeout: 180_000 });

const env = { ETCDCTL_API: "2" };
const ours = (argv: readonly string[], input: string): Promise<ProgramOutcome> => runProgram(etcdctl, argv, input, env);
const real = (argv: readonly string[], input: string): Promise<ProgramOutcome> =>
  outcomeOf(realEtcdctl!, argv, { env: { ...process.env, ...env }, input });

/**
 * Each call checks a password with bcrypt, which on a busy machine takes longer than the 2 s that v2 waits for an
 * answer.
 */
const PATIENT = ["--timeout=30s", "--total-timeout=60s"];

/** A command line and its standard input. */
type Line = readonly [command: string, input?: string];

const script: readonly Line[] = [
  ["user list"],
  ["role list"],
  ["user get none"],
  ["role get none"],
  ["user remove none"],
  ["role remove none"],
  ["auth enable"],
  ["user add"],
  ["user add root:rootpw"],
  // an existing user gets the new password
  ["user add root:again"],
  ["user add root:rootpw"],
  ["user add x", "xpw\n"],
  ["user add empty:"],
  ["user add a/b:pw"],
  ["user list"],
  ["user get root"],
  ["user get x"],
  ["role add root"],
  ["role add r"],
  ["role add r"],
  ["role add guest"],
  ["role list"],
  ["role get r"],
  ["role get root"],
  ["role grant r"],
  ["role grant --path=/a/* r"],
  ["role grant --path=/a/* --read --write r"],
  ["role grant --path=/a//b --read r"],
  ["role grant --path=/a/* --read r"],
  ["role grant --path=/a/* --read r"],
  ["role grant --path=/b --readwrite r"],
  ["role grant --path=/c/* --write none"],
  ["role grant --path=/d* --write r"],
  ["role get r"],
  ["role revoke --path=/nowhere --read r"],
  ["role revoke --path=/d* --write r"],
  ["role revoke --path=/a/* --read root"],
  ["user grant x"],
  ["user grant --roles r x"],
  ["user grant --roles r x"],
  ["user grant --roles r,none x"],
  ["user grant --roles r none"],
  ["user revoke --roles none x"],
  ["user grant --roles root x"],
  ["user get x"],
  ["user revoke --roles root x"],
  ["user get x"],
  ["set /a/k 1"],
  ["set /b 1"],
  ["set /z 1"],
  ["auth enable"],
  ["auth enable"],
  ["user list"],
  ["set /z guest"],
  ["get /z"],
  ["user add late:pw"],
  ["--username root:rootpw user list"],
  ["--username root:wrong user list"],
  ["--username x:xpw user list"],
  ["--username x:xpw get /a/k"],
  ["--username x:xpw set /a/k 2"],
  ["--username x:xpw set /b 2"],
  ["--username x:xpw get /z"],
  ["--username x:wrong get /a/k"],
  ["--username none:pw get /a/k"],
  ["--username root:rootpw role get guest"],
  ["--username root:rootpw role revoke --path=/* --readwrite guest"],
  ["--username root:rootpw role get guest"],
  ["get /z"],
  ["set /z no"],
  ["ls /"],
  ["--username x:xpw ls /"],
  ["--username x:xpw ls /a"],
  ["--username x:xpw rm /b"],
  ["--username root:rootpw ls --recursive /"],
  ["--username root:rootpw user passwd x", "newpw\n"],
  ["--username x:xpw get /a/k"],
  ["--username x:newpw get /a/k"],
  ["--username root:rootpw user passwd none", "pw\n"],
  ["--username root:rootpw role remove r"],
  ["--username root:rootpw user get x"],
  ["--username x:newpw get /a/k"],
  ["--username root:rootpw role remove root"],
  ["--username root:rootpw user remove root"],
  ["--username root:rootpw user remove x"],
  ["--username x:newpw get /a/k"],
  ["--username x:newpw auth disable"],
  ["auth disable"],
  ["--username root:rootpw auth disable"],
  ["--username root:rootpw auth disable"],
  ["user remove root"],
  ["user list"],
  ["role list"],
];

describe.skipIf(!havePeers || realMinor !== "3.4")(`v2's auth, user and role (${needsPeers} 3.4)`, () => {
  const clusters: ClusterProcesses[] = [];
  afterEach(async () => {
    await Promise.all(clusters.splice(0).map((cluster) => cluster.end()));
  });

  const runScript = async (program: typeof ours, isReal: boolean): Promise<string[]> => {
    const cluster = await ClusterProcesses.create();
    clusters.push(cluster);
    await cluster.startNew([isReal], ["--enable-v2=true"]);
    const [endpoint] = cluster.endpoints;
    const output: string[] = [];
    for (const [command, input = ""] of script) {
      const { code, stdout, stderr } = await program(
        ["--endpoints", endpoint!, ...PATIENT, ...command.split(" ")],
        input,
      );
      // our index is a revision; and the real etcdctl complains that its input is not a terminal
      const failure = stderr
        .replace(/^stty: .*\n/gm, "")
        .replaceAll(endpoint!, "ENDPOINT")
        .replace(/ \[\d+\]$/gm, " [N]");
      // the real v2 store lists a directory's nodes in any order
      const reported = /\bls\b/.test(command)
        ? stdout
            .split(/(?<=\n)/)
            .sort()
            .join("")
        : stdout;
      output.push(`${command}\n${reported}${failure}exit ${code}`);
    }
    return output;
  };

  it("both etcdctl programs print the same output against a real member and against ours", async () => {
    const expected = await runScript(real, true);
    expect(await runScript(ours, true)).toEqual(expected);
    expect(await runScript(real, false)).toEqual(expected);
    expect(await runScript(ours, false)).toEqual(expected);
  });
});
