/** `ip address add` and `ip address del`, for the secondary addresses of eth0. */
import { isIPv4 } from "node:net";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { INTERFACE } from "../../host-network.ts";
import type { ShellControl } from "../command.ts";

/** Each is followed by a value. */
const KEYWORDS = /^(dev|label|scope|brd|broadcast|valid_lft|preferred_lft)$/;

/** @param words the arguments after the verb @returns the exit code */
export function changeAddress(
  io: ProgramIo,
  shell: ShellControl,
  verb: "add" | "delete",
  words: readonly string[],
): number {
  const fail = (text: string, code = 1): number => {
    io.stderr.write(`${text}\n`);
    return code;
  };
  const after = (word: string): string | undefined =>
    words.includes(word) ? words[words.indexOf(word) + 1] : undefined;
  const given = words.find((word, at) => !KEYWORDS.test(word) && !KEYWORDS.test(words[at - 1] ?? "")) ?? "";
  const [, address = "", length] = /^([^/]*)(?:\/(\d+))?$/.exec(given) ?? [];
  const prefix = Number(length ?? 32);
  const [device, label = INTERFACE] = [after("dev"), after("label")];
  const { network, address: own } = shell.host;
  if (!isIPv4(address) || prefix > 32) return fail(`Error: any valid prefix is expected rather than "${given}".`);
  if (device === undefined) return fail('Not enough information: "dev" argument is required.');
  if (device !== INTERFACE && device !== "lo") return fail(`Cannot find device "${device}"`);
  if (!/^[\w.:-]{1,15}$/.test(label)) return fail(`Error: argument "${label}" is wrong: "label" is invalid`);
  if (currentUser().uid !== 0) return fail("RTNETLINK answers: Operation not permitted", 2);
  if (network === undefined || device === "lo" || (verb === "delete" && address === own))
    return fail(`ip: the lab can change only the secondary addresses of ${INTERFACE}`);
  if (verb === "add") {
    if (!network.add({ address, prefix, label })) return fail("Error: ipv4: Address already assigned.", 2);
    const problem = network.problemWith(address);
    if (problem !== undefined) shell.remark(problem);
    return 0;
  }
  if (!network.addresses.some((has) => has.address === address && (length === undefined || has.prefix === prefix)))
    return fail("Error: ipv4: Address not found.", 2);
  network.remove(address);
  return 0;
}
