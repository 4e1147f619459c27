/** The annotations that kubectl writes: the last applied configuration and the change cause. */
import { goJson } from "../../../kubernetes/schema/go-text.ts";
import { type Json, type KubeObject, sorted, withAt } from "../objects/json.ts";
import type { Session } from "../session.ts";

export const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** The object with its own configuration in the last-applied annotation. */
export function annotated(object: KubeObject): KubeObject {
  const annotations = { ...(object.metadata.annotations ?? {}) };
  delete annotations[LAST_APPLIED];
  const plain = withAt(object, ["metadata", "annotations"], annotations);
  return withAt(plain, ["metadata", "annotations"], { ...annotations, [LAST_APPLIED]: `${goJson(sorted(plain))}\n` });
}

const isSet = ({ flags }: Session, name: string): boolean => flags.has(name) && flags.bool(name);

/** Adds the --record annotation to an object or a merge patch. */
export function recorded<T extends Json>(session: Session, object: T): T {
  if (!isSet(session, "record")) return object;
  const { command, args, flags } = session;
  const given = [...flags.names()]
    .filter((name) => flags.changed(name))
    .map((name) => `--${name}=${/token|password/.test(name) ? "CLASSIFIED" : String(flags.string(name) as unknown)}`);
  return withAt(
    object,
    ["metadata", "annotations", "kubernetes.io/change-cause"],
    [command, ...args, ...given].join(" "),
  );
}

/** Adds the annotations for --record and --save-config. */
export function saved(session: Session, object: KubeObject): KubeObject {
  const noted = recorded(session, object);
  return isSet(session, "save-config") ? annotated(noted) : noted;
}
