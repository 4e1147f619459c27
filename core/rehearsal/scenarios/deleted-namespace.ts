/** A namespace was deleted after the backup. It has to come back without a rollback of everything else. */
import { type DeletedNamespace, exportedObjects, namespaceKeyTest } from "../../recovery/cluster-profile/index.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import { plural } from "../../base/text/numbers.ts";
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { bad, good, type Verdict } from "../../drills/checks/verdict.ts";
import type { LabInspector } from "../../drills/run/lab-inspector.ts";
import { isUnavailable } from "../../recovery/findings/index.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { jsonValue } from "../../kubernetes/schema/json-text.ts";
import { isPlainObject, sameJson } from "../../kubernetes/server/objects/kube-object.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { newerKeyCheck, unchangedKeysCheck, writeNewerKey } from "./data-checks.ts";
import { LAB_BACKUP, ownCheck, type ScenarioContext, type ScenarioDefinition } from "./scenario.ts";

const DELETE_MS = 120_000;

export function deletedNamespace(context: ScenarioContext): ScenarioDefinition {
  const { source } = context;
  const { namespace } = source;
  if (isUnavailable(namespace)) throw new RangeError(namespace.unavailable);
  return {
    minutes: 10,
    why: "A restore of etcd would bring the namespace back, but would also undo every other change since the backup.",
    task: `The namespace \`${namespace.name}\` was deleted by mistake. Bring its objects back from \`${LAB_BACKUP}\` on m1, without losing anything that was written since. \`quorum-lab backup extract\` is installed. No controller runs in this lab, so no pods will be created.`,
    cause: `The namespace \`${namespace.name}\` and everything in it had been deleted.`,
    debrief:
      "The objects come back through the API server, as new objects with new UIDs. Controllers then create what they own, such as pods. The data in volumes is not in etcd: it survives only if the volume's reclaim policy is Retain.",
    links: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming"],
    allow: [],
    startsRestored: true,
    async strike(inspector) {
      // No controller runs, so this does what the namespace controller would do.
      const client = inspector.client(inspector.hosts[0]!);
      for (const key of namespace.prefixes.map((prefix) => Buffer.from(prefix)))
        await client.deleteRange({ key, rangeEnd: prefixEnd(key) }, { timeoutMs: DELETE_MS });
      await client.deleteRange({ key: Buffer.from(namespace.key) }, { timeoutMs: DELETE_MS });
      await writeNewerKey(inspector);
    },
    checks: [
      objectsCheck(namespace),
      unchangedKeysCheck("All other keys equal those of the backup", {
        source,
        tally: namespace.otherKeys,
        isExempt: namespaceKeyTest(namespace),
      }),
      newerKeyCheck(),
      ...clusterChecks(context),
    ],
  };
}

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind} ${JSON.stringify(metadata.name)}`;

function objectsCheck({ name, key, yaml }: DeletedNamespace): CheckSpec {
  let expected: readonly KubeObject[] | undefined;
  let last: { readonly revision: number; readonly verdict: Verdict } | undefined;
  // The name of a check is stored with its result, so it must not name the namespace.
  return ownCheck("objects", "The namespace's objects are back, as they were in the backup", async (inspector) => {
    const { kvs, revision } = await inspector.range(key, false);
    if (kvs.length === 0) return bad(`the namespace ${name} does not exist`);
    if (last?.revision !== revision)
      last = { revision, verdict: await compareObjects(inspector, (expected ??= exportedObjects(yaml))) };
    return last.verdict;
  });
}

/** @throws Error if no API server responds */
async function compareObjects(inspector: LabInspector, expected: readonly KubeObject[]): Promise<Verdict> {
  const items = expected.map(({ apiVersion, kind, metadata: { name, namespace } }) => ({
    apiVersion,
    kind,
    metadata: { name, namespace },
  }));
  const names = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  const { status, out, err } = await inspector.run(
    inspector.hosts[0]!,
    `kubectl get -f - --ignore-not-found -o json <<'NAMES'\n${names}\nNAMES`,
  );
  if (status !== 0) throw new Error(err.trim().split("\n")[0] || "kubectl get timed out");
  const answer = jsonValue(out || "{}") as KubeObject & { readonly items?: KubeObject[] };
  const idOf = (object: KubeObject): string => `${object.apiVersion} ${nameOf(object)}`;
  const found = new Map((answer.items ?? (out === "" ? [] : [answer])).map((object) => [idOf(object), object]));
  const missing = expected.filter((object) => !found.has(idOf(object)));
  if (missing.length > 0)
    return bad(
      `${missing.length} of ${plural(expected.length, "object")} are missing, such as the ${nameOf(missing[0]!)}`,
    );
  for (const object of expected) {
    const field = differingField(object, found.get(idOf(object)));
    // The values are left out, because the object may be a Secret.
    if (field !== undefined) return bad(`the ${nameOf(object)} differs from the backup in ${JSON.stringify(field)}`);
  }
  return good(`all ${plural(expected.length, "object")} have every field that the export has`);
}

/** The API server adds fields, so only those of `expected` count. @returns the path of the first that differs */
function differingField(expected: unknown, actual: unknown, path = ""): string | undefined {
  if (Array.isArray(expected)) {
    const list: readonly unknown[] = Array.isArray(actual) ? actual : [];
    if (list.length !== expected.length) return path;
    return expected.map((one, at) => differingField(one, list[at], `${path}[${at}]`)).find(Boolean);
  }
  if (!isPlainObject(expected)) return sameJson(expected, actual ?? null) ? undefined : path;
  return Object.entries(expected)
    .map(([name, value]) => differingField(value, isPlainObject(actual) ? actual[name] : undefined, `${path}.${name}`))
    .find(Boolean);
}
