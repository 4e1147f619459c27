/** wget: translates its options and runs curl. */
import { mkdirSync, readFileSync } from "../../../base/platform/permissions/fs.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { curl, urlFileName } from "./curl/index.ts";
import { withUsage } from "../shared/help.ts";

/** wget options and their curl equivalents. */
const PASSED: Readonly<Record<string, string>> = {
  "ca-certificate:": "--cacert",
  "certificate:": "--cert",
  "private-key:": "--key",
  "no-check-certificate": "--insecure",
  "timeout,T:": "--max-time",
  "header:": "--header",
  "user-agent,U:": "--user-agent",
  "post-data,body-data:": "--data-raw",
  "method:": "--request",
  spider: "--head",
};
const OWN = "input-file,i: output-document,O: directory-prefix,P: quiet,q server-response,S post-file,body-file:";
const WITHOUT_EFFECT = "tries,t: show-progress progress: https-only timestamping,N continue,c no-proxy no-verbose n:";
const OPTIONS = [...Object.keys(PASSED), OWN, WITHOUT_EFFECT].join(" ");

const [FILE_ERROR, NETWORK_ERROR, TLS_ERROR, SERVER_ERROR] = [3, 4, 5, 8];
const CODES: Readonly<Record<number, number>> = { 22: SERVER_ERROR, 23: FILE_ERROR, 26: FILE_ERROR, 60: TLS_ERROR };

const wget: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  const list = options.value("input-file");
  const urls = [
    ...options.words,
    ...(list === undefined ? [] : readFileSync(io.path(list), "utf8").split(/\s+/).filter(Boolean)),
  ];
  if (options.problem !== undefined || urls.length === 0) {
    io.stderr.write(`wget: ${options.problem ?? "missing URL"}\nUsage: wget [OPTION]... [URL]...\n`);
    return options.problem === undefined ? 1 : 2;
  }
  const flags = options.given.flatMap(({ name, value }) => {
    if (name === "post-file") return ["--data-binary", `@${value!}`];
    if (name === "server-response") return ["--dump-header", "/dev/stderr"];
    const flag = Object.entries(PASSED).find(([spec]) => spec.split(/[,:]/)[0] === name)?.[1];
    return flag === undefined ? [] : [flag, ...(value === undefined ? [] : [value])];
  });
  for (const url of urls) {
    const own = `${options.value("directory-prefix") ?? "."}/${urlFileName(url) || "index.html"}`;
    const name = options.has("spider") ? "/dev/null" : (options.value("output-document") ?? own);
    if (name === own) mkdirSync(io.path(options.value("directory-prefix") ?? "."), { recursive: true });
    const code = await curl(
      { ...io, argv: [options.has("quiet") ? "-sfL" : "-sSfL", ...flags, "-o", name, url] },
      shell,
    );
    if (code !== 0) return CODES[code] ?? NETWORK_ERROR;
    if (!options.has("quiet"))
      io.stderr.write(options.has("spider") ? "Remote file exists.\n" : `‘${name.replace(/^\.\//, "")}’ saved\n`);
  }
  return 0;
};

export const commands: Commands = { wget: withUsage("wget [OPTION]... [URL]...", OPTIONS, wget) };
