/** Reads a systemd service as systemd does, without the lab's parser, so that a shared mistake cannot pass. */
import { readFileSync } from "node:fs";

export interface Service {
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly user: string;
}

function wordsOf(line: string): string[] {
  const words = line.replaceAll("%%", "%").match(/(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'])+/g) ?? [];
  return words.map((word) =>
    word
      .replace(/"((?:[^"\\]|\\.)*)"|'([^']*)'/g, (_, double?: string, single?: string) =>
        double === undefined ? single! : double.replace(/\\(.)/g, "$1"),
      )
      .replace(/\$(\$|\{\w+\})/g, (_, name: string) => (name === "$" ? "$" : "")),
  );
}

export function environmentOf(text: string): Record<string, string> {
  return Object.fromEntries(
    [...text.matchAll(/^(\w+)=(.*)$/gm)].map(([, name, value]) => [
      name!,
      value!.startsWith('"') ? value!.slice(1, -1).replace(/\\([\\"$`])/g, "$1") : value!.replace(/\\(.)/g, "$1"),
    ]),
  );
}

export function serviceOf(unit: string): Service {
  const setting = (name: string): string =>
    new RegExp(`^${name}=(.*)$`, "m").exec(unit.replaceAll("\\\n", " "))?.[1] ?? "";
  const file = setting("EnvironmentFile");
  return {
    command: wordsOf(setting("ExecStart")),
    environment: file === "" ? {} : environmentOf(readFileSync(file, "utf8")),
    user: setting("User").replace(/^root$/, ""),
  };
}
