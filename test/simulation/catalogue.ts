/** The scenes and bugs that there are: each is one file of its folder. */
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Bug, OutsideBug } from "./bugs/bug.ts";

const filesOf = (folder: string, without: string): string[] =>
  readdirSync(fileURLToPath(new URL(folder, import.meta.url)))
    .filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts") && name !== without)
    .map((name) => name.slice(0, -".ts".length))
    .sort();

export const sceneNames: readonly string[] = filesOf("scenarios", "scene.ts");
export const bugNames: readonly string[] = filesOf("bugs", "bug.ts");

export async function bugNamed(name: string): Promise<Bug | OutsideBug> {
  const { bug } = (await import(`./bugs/${name}.ts`)) as { readonly bug: Omit<Bug, "name"> | Omit<OutsideBug, "name"> };
  return { name, ...bug };
}

/** Neighbouring seeds play different scenes; the same seed always plays the same, as long as no scene is added. */
export function sceneOf(seed: number): string {
  return sceneNames[seed % sceneNames.length]!;
}
