/**
 * curl: HTTP and HTTPS (including mTLS) between the hosts of a lab. The lab itself serves downloads of etcd releases.
 */
import { posix } from "node:path";
import { pause } from "../../../../base/platform/pause.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import { Arguments } from "../../../tools/text/getopt.ts";
import { CURL_VERSION, WebError } from "../../../web/request.ts";
import type { Commands, ShellCommand, ShellControl } from "../../command.ts";
import { type RequestOptions, readRequestOptions, OPTIONS } from "./options.ts";
import { Report } from "./report.ts";
import { transfer } from "./transfer.ts";
import { withUsage } from "../../shared/help.ts";

const PASSING: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504]);
const DELAY_MAX_S = 600;

/** curl's reason for a retry, or undefined if the result is not retried. */
function problemOf(options: Arguments, { status }: Report, failure: WebError | undefined): string | undefined {
  if (failure?.code === 28 || failure?.code === 6) return ": timeout";
  if (failure?.code === 7 && options.has("retry-connrefused")) return ": connection refused";
  if (PASSING.has(status) && (failure === undefined || failure.code === 22)) return ": HTTP error";
  return failure !== undefined && options.has("retry-all-errors") ? "(retrying all errors)" : undefined;
}

/** @returns the exit code */
async function fetched(
  address: string,
  target: string | undefined,
  given: RequestOptions,
  io: ProgramIo,
  shell: ShellControl,
): Promise<number> {
  const { options } = given;
  const until = performance.now() + (Number(options.value("retry-max-time") ?? 0) * 1000 || Infinity);
  for (
    let left = Number(options.value("retry") ?? 0), growing = 1;
    ;
    left--, growing = Math.min(2 * growing, DELAY_MAX_S)
  ) {
    const report = new Report();
    const failure = await transfer(address, target, given, report, io, {
      kubernetesRelease: shell.host.kubernetesRelease,
      etcdVersion: shell.host.versionOf("etcd"),
      remark: (text) => shell.remark(text),
    }).then(
      () => undefined,
      (error: unknown) => (error instanceof WebError && !io.signal.aborted ? error : Promise.reject(error as Error)),
    );
    if (failure !== undefined && (!options.has("silent") || options.has("show-error")))
      io.stderr.write(`curl: (${failure.code}) ${failure.message}\n`);
    const problem = left > 0 && performance.now() < until ? problemOf(options, report, failure) : undefined;
    if (problem === undefined) {
      io.stdout.write(report.written(options.value("write-out") ?? "", failure));
      return failure?.code ?? 0;
    }
    const seconds = Number(options.value("retry-delay") ?? 0) || growing;
    if (!options.has("silent"))
      io.stderr.write(`Warning: Problem ${problem}. Will retry in ${seconds} seconds. ${left} retries left.\n`);
    await pause(seconds * 1000, io.signal);
    io.signal.throwIfAborted();
  }
}

function misuseOf({ unknown, incomplete }: Arguments, addresses: readonly string[]): string | undefined {
  if (unknown !== undefined) return `option ${unknown}: is unknown`;
  if (incomplete !== undefined) return `option ${incomplete}: requires parameter`;
  return addresses.length === 0 ? "(2) no URL specified" : undefined;
}

/** The last path segment of a URL. */
export const urlFileName = (address: string): string => address.split(/[?#]/)[0]!.split("/").at(-1)!;

export const curl: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  if (options.has("version")) {
    io.stdout.write(`curl ${CURL_VERSION} (Quorum Lab)\nProtocols: http https\n`);
    return 0;
  }
  const addresses = [...options.values("url"), ...options.words];
  const misuse = misuseOf(options, addresses);
  if (misuse !== undefined) {
    io.stderr.write(`curl: ${misuse}\ncurl: try 'curl --help' for more information\n`);
    return 2;
  }
  let given: RequestOptions;
  try {
    given = await readRequestOptions(options, io);
  } catch (error) {
    if (!(error instanceof WebError)) throw error;
    io.stderr.write(`curl: ${error.message}\n`);
    return error.code;
  }
  // each URL uses the next output option
  const targets = options.given.filter(({ name }) => name === "output" || name === "remote-name");
  let code = 0;
  for (const [at, address] of addresses.entries()) {
    const name = targets[at] && (targets[at].value ?? urlFileName(address));
    code = await fetched(
      address,
      name === undefined || name === "-" ? name : posix.join(options.value("output-dir") ?? "", name),
      given,
      io,
      shell,
    );
  }
  return code;
};

export const commands: Commands = { curl: withUsage("curl [OPTION]... URL...", OPTIONS, curl) };
