/** Lists the scenarios and the reintroduced bugs. Each is one file in its directory. */
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Bug, UnsimulatedBug } from "./bugs/bug.ts";

const filesOf = (directory: string, without: string): string[] =>
  readdirSync(fileURLToPath(new URL(directory, import.meta.url)))
    .filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts") && name !== without)
    .map((name) => name.slice(0, -".ts".length))
    .sort();

export const scenarioNames: readonly string[] = filesOf("scenarios", "scenario.ts");
export const bugNames: readonly string[] = filesOf("bugs", "bug.ts");

export async function bugNamed(name: string): Promise<Bug | UnsimulatedBug> {
  const { bug } = (await import(`./bugs/${name}.ts`)) as {
    readonly bug: Omit<Bug, "name"> | Omit<UnsimulatedBug, "name">;
  };
  return { name, ...bug };
}

/** Consecutive seeds run different scenarios. A seed keeps its scenario until one is added, removed or renamed. */
export function scenarioOf(seed: number): string {
  return scenarioNames[seed % scenarioNames.length]!;
}
