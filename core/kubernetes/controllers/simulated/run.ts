/**
 * Predicts the behavior of a simulated container from obvious patterns in its spec: how long its command sleeps, its
 * exit code, and probes that cannot succeed. Anything else is assumed to succeed. Pure.
 */
import { at, type JsonMap, listAt, numberAt, textAt } from "../../server/objects/kube-object.ts";
import { officialName } from "./images.ts";

/** The run time of a command that does not sleep. */
const WORK_MS = 1000;
const UNITS: Readonly<Record<string, number>> = { "": 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** Images whose default command is a shell, which exits immediately without stdin. */
const SHELLS = ["alpine", "busybox", "debian", "ubuntu"];
const WEB_SERVERS = ["httpd", "nginx"];
const BRIEF = /^(cat|date|echo|env|exit|false|ls|mkdir|printenv|printf|rm|sleep|touch|true)$/;

const commandOf = (container: JsonMap): string =>
  [...listAt(container, "command"), ...listAt(container, "args")].map(String).join(" ");

function isBrief(command: string): boolean {
  const steps = command
    .replace(/^\S*sh -\w*c /, "")
    .split(/[;&|\n]+/)
    .map((step) => step.trim());
  return steps.every((step) => step === "" || BRIEF.test(step.split(" ")[0]!.split("/").at(-1)!));
}

function exitCodeOf(command: string): number {
  const exit = [...command.matchAll(/\bexit (\d+)/g)].at(-1)?.[1];
  return exit === undefined ? Number(/(^|[/ ;&])false$/.test(command)) : Number(exit) % 256;
}

/**
 * @param meant "serve": runs until a command clearly exits; "end": a Job's container or an init container; or "either"
 * @returns undefined if the container keeps running
 */
export function runOf(
  container: JsonMap,
  meant: "serve" | "end" | "either",
): { readonly ms: number; readonly exitCode: number } | undefined {
  const command = commandOf(container);
  const isShell = SHELLS.includes(officialName(textAt(container, "image"))) && container["stdin"] !== true;
  if (command === "") return meant === "end" || isShell ? { ms: WORK_MS, exitCode: 0 } : undefined;
  if (/\bsleep inf|\bwhile (true|:)|\btail -[fF]/.test(command) || (meant === "serve" && !isBrief(command)))
    return undefined;
  const slept = [...command.matchAll(/\bsleep (\d+(?:\.\d+)?)([smhd]?)\b/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * UNITS[unit!]!,
    0,
  );
  return { ms: Math.max(WORK_MS, slept), exitCode: exitCodeOf(command) };
}

/**
 * @returns the probe's failure message, and the ms until its failure threshold is reached; undefined if there is no
 * probe or it succeeds
 */
export function failureOf(
  container: JsonMap,
  which: "liveness" | "readiness" | "startup",
  ip: string,
): { readonly output: string; readonly ms: number } | undefined {
  const probe = container[`${which}Probe`];
  const output = probe === undefined ? undefined : outputOf(probe, container, ip);
  const seconds =
    numberAt(probe, "initialDelaySeconds", 0) +
    numberAt(probe, "periodSeconds", 10) * numberAt(probe, "failureThreshold", 3);
  return output === undefined ? undefined : { output, ms: seconds * 1000 };
}

function outputOf(probe: unknown, container: JsonMap, ip: string): string | undefined {
  const image = officialName(textAt(container, "image"));
  // a mount other than the service account token may supply the probed file or a different configuration
  const isPlain = listAt(container, "volumeMounts").every((mount) =>
    textAt(mount, "name").startsWith("kube-api-access-"),
  );
  const asked = listAt(probe, "exec.command").join(" ");
  if (asked !== "") {
    const file = /^cat (\/tmp\/\S+)$/.exec(asked)?.[1];
    if (file !== undefined && isPlain && image !== "" && !commandOf(container).includes(file))
      return `cat: can't open '${file}': No such file or directory`;
    return isBrief(asked) && exitCodeOf(asked) !== 0 ? "" : undefined;
  }
  if (!WEB_SERVERS.includes(image) || !isPlain || commandOf(container) !== "") return undefined;
  const named = at(probe, "httpGet.port") ?? at(probe, "tcpSocket.port");
  const port = String(
    at(
      listAt(container, "ports").find((one) => at(one, "name") === named),
      "containerPort",
    ) ?? named,
  );
  const path = textAt(probe, "httpGet.path");
  const refused = `dial tcp ${ip}:${port}: connect: connection refused`;
  if (port !== "80") return path === "" ? refused : `Get "http://${ip}:${port}${path}": ${refused}`;
  return ["", "/", "/index.html"].includes(path) ? undefined : "HTTP probe failed with statuscode: 404";
}
