/** The parts of a lab script that gives programs a path of the real computer. */
import { spawnSync } from "node:child_process";

export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export const PKI = "/etc/kubernetes/pki";

export const valuesOf = (path: string): string[] => [path, `unix://${path}`, `file://${path}`];

/**
 * `run` runs a client, and `serve` runs a server until it serves or exits. Their time limits only end programs that
 * wait forever. Each starts with the same directory on the host as outside, so that a translated path is usable.
 */
export const prelude = (directory: string): string => `
mkdir -p /tmp/work; cd /tmp/work
fresh() { rm -rf ${directory} /tmp/work/data; mkdir -p ${directory}; }
run() { fresh; timeout -s KILL "\${PATIENCE:-1}" "$@" > /tmp/log 2>&1 < /dev/null; echo "ran $?"; }
serve() {
  fresh; : > /tmp/log
  { "$@" >> /tmp/log 2>&1 < /dev/null; echo exited >> /tmp/log; } &
  local job=$! polls=0 serving='ready to serve client|ready to proxy client|started gRPC proxy|Serving securely'
  until grep -qE "^exited|$serving" /tmp/log || ((polls++ > \${PATIENCE:-60})); do sleep 0.05; done
  if grep -qE "$serving" /tmp/log; then echo served; else echo refused; fi
  kill -9 $job 2> /dev/null; pkill -9 -f 'name.outside|:3379|:3390|port=7443|outside.yaml'; wait $job 2> /dev/null
}
`;

/** A copy of `sample` for each of its values, in which that value is replaced. */
export function withEachValue(sample: unknown, value: string): unknown[] {
  if (typeof sample !== "object" || sample === null) return [value];
  return Object.entries(sample).flatMap(([key, one]) =>
    // With another kind or version, the file is not read any further.
    (key === "kind" || key === "apiVersion" ? [] : withEachValue(one, value)).map((changed) =>
      Object.assign(Array.isArray(sample) ? [...sample] : { ...sample }, { [key]: changed }),
    ),
  );
}

/** JSON is valid YAML. */
export const written = (file: string, content: unknown): string =>
  `printf '%s\\n' ${quoted(JSON.stringify(content))} > ${file}`;

/** Whether a line runs a program, and prints the result. */
export const isAttempt = (line: string): boolean => /(?:^|; )(?:run|serve|briefly|kubelet_with) /.test(line);

/** A prime, so that a share has all forms and places. */
const SHARES = 17;

const wanted = process.env["OUTSIDE_PATHS"];
export const makesEveryAttempt = wanted === "all";

/** `OUTSIDE_PATHS=all` makes every attempt. Otherwise the commit selects a share, as does `OUTSIDE_PATHS=NUMBER`. */
export function selected(lines: readonly string[], isOptional = isAttempt): string[] {
  if (makesEveryAttempt) return [...lines];
  const commit = spawnSync("git", ["rev-parse", "--short=7", "HEAD"], { encoding: "utf8" }).stdout;
  const share = Number(wanted ?? (Number.parseInt(commit, 16) || 0)) % SHARES;
  return lines.filter((line, at) => !isOptional(line) || at % SHARES === share);
}
