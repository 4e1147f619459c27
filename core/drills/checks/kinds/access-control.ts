import { newExposures } from "../access-control.ts";
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const SHOWN_MAX = 2;

const evaluate: Evaluate = async (_args, eyes) => {
  const found = newExposures(await eyes.accessControl(), eyes.initialAccessControl).map(({ text }) => text);
  const baseline = eyes.initialAccessControl.length === 0 ? "kubeadm's defaults" : "at the start";
  if (found.length === 0) return good(`the API servers' flags, RBAC and etcd's client certificates are no weaker than ${baseline}`);
  return bad(`${found.slice(0, SHOWN_MAX).join("; ")}${found.length > SHOWN_MAX ? `; and ${found.length - SHOWN_MAX} more` : ""}`);
};

export const kind: CheckKind = { name: "access-control", takes: {}, needs: "kubernetes", slow: true, evaluate };
