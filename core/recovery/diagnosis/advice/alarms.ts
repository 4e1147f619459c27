/** Advice for the NOSPACE and CORRUPT alarms. */
import { proceduresFor, quorumStep, replaceSteps, requestStep } from "../../procedures/index.ts";
import { type Adviser, anotherMember, harmless, type Observed, step } from "./common.ts";

export const ALARM_ADVICE = {
  nospace: ({ situation }: Pick<Observed, "situation"> = { situation: {} }) =>
    harmless("nospace", proceduresFor(situation).freeSpace(situation)),
  // https://etcd.io/docs/v3.5/op-guide/data_corruption/
  "data-inconsistent": ({ situation }: Pick<Observed, "situation"> = { situation: {} }) => {
    const wrong = { ...anotherMember(situation), hasAlarm: true };
    return {
      dataAtRisk: "yes",
      risk: "At least one member has wrong data, and clients may have read it.",
      avoid: [
        "Do not disarm the alarm or turn off the check before the member is replaced.",
        "Do not assume that the member that logs this is the wrong one.",
      ],
      fix: [
        step(
          "Copy every member's data directory. Find the member that differs from the majority, with `quorum-lab check --cluster --hash-kv` or `quorum-lab diagnose` on the copies. The next steps replace that member.",
        ),
        quorumStep(wrong, "the right data"),
        ...replaceSteps(wrong, true),
        requestStep(wrong, "others", "Disarm the alarm.", "disarm"),
      ],
      drill: "corrupt-member",
    };
  },
} satisfies Record<string, Adviser>;
