/** ulimit: prints resource limits. Setting a limit has no effect. */
import { limitsText } from "../../kernel/usage.ts";
import type { Commands, ShellCommand } from "../command.ts";

const LIMITS: Readonly<Record<string, readonly [title: string, unit: string, inProc: string]>> = {
  c: ["core file size", "blocks", "Max core file size"],
  d: ["data seg size", "kbytes", "Max data size"],
  f: ["file size", "blocks", "Max file size"],
  l: ["max locked memory", "kbytes", "Max locked memory"],
  n: ["open files", "", "Max open files"],
  s: ["stack size", "kbytes", "Max stack size"],
  t: ["cpu time", "seconds", "Max cpu time"],
  u: ["max user processes", "", "Max processes"],
  v: ["virtual memory", "kbytes", "Max address space"],
};

function limitOf(letter: string, hard: boolean): string {
  const [, unit, title] = LIMITS[letter]!;
  const line = limitsText()
    ?.split("\n")
    .find((one) => one.startsWith(title));
  const value = line?.slice(title.length).trim().split(/\s+/)[hard ? 1 : 0] ?? "unlimited";
  return value === "unlimited"
    ? value
    : String(Math.floor(Number(value) / (unit === "kbytes" ? 1024 : unit === "blocks" ? 1024 : 1)));
}

/** Programs started here inherit the limits of the lab's process. */
const ulimit: ShellCommand = (io, shell) => {
  const flags = io.argv
    .filter((word) => word.startsWith("-"))
    .map((word) => word.slice(1))
    .join("");
  const value = io.argv.find((word) => !word.startsWith("-"));
  const letter = [...flags].find((one) => one !== "S" && one !== "H") ?? "f";
  if (letter === "a") {
    for (const [one, [title, unit]] of Object.entries(LIMITS))
      io.stdout.write(
        `${title.padEnd(24)}${`(${unit === "" ? "" : `${unit}, `}-${one})`.padStart(16)} ${limitOf(one, flags.includes("H"))}\n`,
      );
  } else if (LIMITS[letter] === undefined) {
    io.stderr.write(
      `bash: ulimit: -${letter}: invalid option\nulimit: usage: ulimit [-SHabcdefiklmnpqrstuvxPRT] [limit]\n`,
    );
    return Promise.resolve(2);
  } else if (value === undefined) io.stdout.write(`${limitOf(letter, flags.includes("H"))}\n`);
  else if (letter === "n")
    shell.remark(
      `limit not changed: the etcd service uses LimitNOFILE= from its unit (\`systemctl cat etcd\`), not the shell's limit`,
    );
  return Promise.resolve(0);
};

export const commands: Commands = { ulimit };
