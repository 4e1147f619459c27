/** Looks through the shell and the container runtime that a unit may start its program with. */
import { posix } from "node:path";
import { splitWords } from "../../base/systemd/unit-text.ts";
import type { Mount } from "./settings.ts";

const RUNTIMES = ["docker", "podman", "nerdctl"];
/** The options of `docker run` that have no value. */
const SWITCH = /^(-[dit]+|--(rm|detach|interactive|tty|init|privileged|read-only|replace|no-healthcheck))$/;

export interface Unwrapped {
  readonly words: readonly string[];
  /** the container's variables, from --env */
  readonly environment: Readonly<Record<string, string>>;
  /** undefined unless it runs in a container; a named volume has a relative `hostPath` */
  readonly mounts: readonly Mount[] | undefined;
}

export function unwrap(command: readonly string[]): Unwrapped {
  const isScript = /^(ba|da)?sh$/.test(posix.basename(command[0] ?? "")) && /^-\w*c$/.test(command[1] ?? "");
  // systemd's quoting is close enough to the shell's for flags.
  const words = isScript ? splitWords(command[2] ?? "") : command;
  const run = words.findIndex((word, at) => word === "run" && RUNTIMES.includes(posix.basename(words[at - 1] ?? "")));
  if (run < 0) return { words, environment: {}, mounts: undefined };
  const mounts: Mount[] = [];
  const environment: Record<string, string> = {};
  const program: string[] = [];
  let at = run + 1;
  for (; words[at]?.startsWith("-"); at++) {
    const [option, inline] = halves(words[at]!);
    const value = inline ?? (SWITCH.test(option) ? "" : (words[++at] ?? ""));
    if (option === "-e" || option === "--env") environment[halves(value)[0]] = halves(value)[1] ?? "";
    else if (option === "--entrypoint") program.push(value);
    else if (option === "-v" || option === "--volume") {
      const [hostPath = "", mountPath = ""] = value.split(":");
      mounts.push({ hostPath, mountPath });
    } else if (option === "--mount") {
      const field = (names: RegExp): string =>
        value
          .split(",")
          .map(halves)
          .find(([name]) => names.test(name))?.[1] ?? "";
      mounts.push({ hostPath: field(/^(source|src)$/), mountPath: field(/^(destination|dst|target)$/) });
    }
  }
  // The image is named after its program.
  const image = posix.basename(words[at] ?? "").replace(/[:@].*/, "");
  return {
    words: [...program, image, ...words.slice(at + 1)],
    environment: Object.fromEntries(Object.entries(environment).filter(([, value]) => value !== "")),
    mounts: mounts.filter(({ mountPath }) => mountPath !== ""),
  };
}

function halves(text: string): readonly [name: string, value: string | undefined] {
  const at = text.indexOf("=");
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}
