/** A procedure's steps as Markdown. */
import { code, codeBlock, plain } from "../../../base/text/markdown.ts";
import { type Action, NOTHING_TO_UNDO, type Step, WORKSTATION } from "../procedure/step.ts";

export function listOf(items: readonly string[]): string {
  return items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} and ${items.at(-1)!}`;
}

/** Consecutive actions with the same commands are printed once. A person sees no exit status, so each says OK. */
export function actionBlocks(actions: readonly Action[]): string[] {
  const groups: { readonly hosts: string[]; readonly first: Action }[] = [];
  for (const action of actions) {
    const last = groups.at(-1);
    if (last?.first.commands !== action.commands || last.first.role !== action.role)
      groups.push({ hosts: [action.host], first: action });
    else if (!last.hosts.includes(action.host)) last.hosts.push(action.host);
  }
  return groups.flatMap(({ hosts, first: { role, commands } }) => {
    const names = hosts.map((host) => (host === WORKSTATION ? "the workstation" : code(host)));
    return [
      `On ${role ?? `${hosts.length > 1 ? "each of " : ""}${listOf(names)}`}:`,
      codeBlock(`${commands} && echo OK`),
    ];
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
    ...(verify.expect === "" ? [] : [`**Verify:** ${verify.expect}`, ...actionBlocks(verify.actions)]),
    ...(backOut === NOTHING_TO_UNDO ? [] : [quoted.replace(/^/gm, "> ").replace(/^> $/gm, ">")]),
  ];
}
