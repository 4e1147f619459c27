/** A procedure's steps as Markdown. */
import { code, codeBlock, plain } from "../procedure/markdown.ts";
import { chain } from "../procedure/shell.ts";
import { type Action, type Step, WORKSTATION } from "../procedure/step.ts";

export function listOf(items: readonly string[]): string {
  return items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} and ${items.at(-1)!}`;
}

/** Consecutive actions with the same commands are printed once. A person sees no exit status, so each says OK. */
export function actionBlocks(actions: readonly Action[]): string[] {
  const groups: { readonly hosts: string[]; readonly commands: string }[] = [];
  for (const { host, commands } of actions) {
    const last = groups.at(-1);
    if (last?.commands !== commands) groups.push({ hosts: [host], commands });
    else if (!last.hosts.includes(host)) last.hosts.push(host);
  }
  return groups.flatMap(({ hosts, commands }) => {
    const names = hosts.map((host) => (host === WORKSTATION ? "the workstation" : code(host)));
    return [`On ${hosts.length > 1 ? "each of " : ""}${listOf(names)}:`, codeBlock(chain(commands, "echo OK"))];
  });
}

/** @param inLab Markdown: how the step went in the lab; "" if it was not run */
export function stepBlocks(number: number, step: Omit<Step, "id">, inLab: string): string[] {
  const { title, why, actions, verify, backOut } = step;
  // In a block quote, so that nobody takes these commands for the next ones to paste.
  const quoted = [`**To back out:** ${backOut.text}`, ...actionBlocks(backOut.actions)].join("\n\n");
  return [
    `### ${number}. ${plain(title)}`,
    `${why} ${inLab}`.trim(),
    ...actionBlocks(actions),
    `**Verify:** ${verify.expect}`,
    ...actionBlocks(verify.actions),
    quoted.replace(/^/gm, "> ").replace(/^> $/gm, ">"),
  ];
}
