/** Conditions that several tours wait for. */
import { base64OfText } from "../../derive/bytes.ts";
import { lab } from "../../state/app.ts";

export function allServe(): boolean {
  return lab.standing?.serving === lab.members.length;
}

/** The key's version (writes since its creation), or 0 if it does not exist. */
export async function versionOf(key: string): Promise<number> {
  const { found } = await lab.call("keys.get", { key: base64OfText(key), revision: 0 });
  return found?.version ?? 0;
}

export async function countBelow(prefix: string): Promise<number> {
  const { count } = await lab.call("keys.list", { prefix: base64OfText(prefix), after: "", limit: 1, revision: 0 });
  return count;
}
