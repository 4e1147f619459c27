/** The parts of a lab script that gives programs a path of the real computer. */

export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export const PKI = "/etc/kubernetes/pki";

/** A way to write a path. */
type Form = (path: string) => string;

const FORMS: readonly Form[] = [(path) => path, (path) => `unix://${path}`, (path) => `file://${path}`];
const FURTHER_FORMS: readonly Form[] = [(path) => `${"../".repeat(20)}${path.slice(1)}`, (path) => `unixs://${path}`];

/** `OUTSIDE_PATHS=all`: further forms, and every form in every place where a server takes a setting. */
export const isExhaustive = process.env["OUTSIDE_PATHS"] === "all";

export const valuesOf = (path: string): string[] =>
  [...FORMS, ...(isExhaustive ? FURTHER_FORMS : [])].map((form) => form(path));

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
