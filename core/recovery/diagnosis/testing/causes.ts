/** Every cause that a log can give, with its complete fix. */
import type { Cause } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { adviceFor, SPECIAL_CASES } from "../advice/index.ts";
import type { Facts } from "../logs/facts.ts";
import { History } from "../logs/history.ts";
import type { Hit } from "../logs/member-log.ts";
import { type ProblemId, PROBLEMS } from "../logs/problems.ts";
import type { Message } from "../logs/rules/message.ts";
import { mergeCauses } from "../merge.ts";

export const ODD = "it's $(touch x)";
const FACTS: readonly Facts[] = [{}, { name: ODD, id: "a1", dataDirectory: `/${ODD}`, peerUrls: `http://${ODD}` }];

export function causeOf(id: ProblemId, platform: Platform | undefined, facts: Facts, message?: Message): Cause {
  const log = {
    file: "log",
    source: "",
    lines: 1,
    facts,
    signs: new Set<never>(),
    programs: new Set<never>(),
    tallies: [],
    events: [],
  };
  const evidence = [1, 2, 3, 4].map((line) => ({ file: "log", line, text: "long ".repeat(60) }));
  const advice = adviceFor(id, new History([log]), [{ text: "", topic: "", message } as Hit], platform);
  const cause = { id, summary: message?.summary ?? PROBLEMS[id].summary, members: ["m1"], evidence, ...advice };
  return mergeCauses([], [cause], []).causes[0]!;
}

const IDS = Object.keys(PROBLEMS) as ProblemId[];
const SPECIAL = [...SPECIAL_CASES.keys()];

export const everyCause = (platform: Platform | undefined): Cause[] =>
  FACTS.flatMap((facts) => [
    ...IDS.map((id) => causeOf(id, platform, facts)),
    ...SPECIAL.map((message) => causeOf(message.means as ProblemId, platform, facts, message)),
  ]);
