/** `kubectl diff`: what `apply` would change, by the server's dry run and the host's `diff`. */
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { failureText, isReason, KubectlError } from "../failures.ts";
import { ensureNamespace, type Info } from "../objects/infos.ts";
import type { Json, KubeObject } from "../objects/json.ts";
import { readManifests } from "../objects/manifests.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import type { Session } from "../session.ts";
import { LAST_APPLIED } from "./last-applied.ts";
import { FILE_FLAGS } from "./flags.ts";
import { threeWayPatch } from "./three-way-patch.ts";
import { create, patch } from "./write.ts";
import { jsonValue } from "../../../kubernetes/schema/json-text.ts";
import { mkdirSync, rmSync, writeFileSync } from "../../../base/platform/confinement/fs.ts";

const DRY = { dryRun: "All" };

async function liveAndMerged(session: Session, info: Info): Promise<[KubeObject | undefined, KubeObject]> {
  try {
    const live = await session.client.get<KubeObject>(pathOf(info.mapping, info.namespace, info.name));
    const last = jsonValue(live.metadata.annotations?.[LAST_APPLIED] ?? "{}") as Json;
    // the last applied configuration always has annotations, even if empty, which must not appear as removed
    const made = threeWayPatch(last, { ...info.object, metadata: { annotations: {}, ...info.object.metadata } }, live);
    return [live, await patch(session, info, made.kind, made.patch, DRY)];
  } catch (error) {
    if (!isReason(error, "NotFound")) throw error;
    return [undefined, await create(session, info.mapping, info.namespace, info.object, DRY)];
  }
}

/** By default, the values of a Secret are not shown, only whether they differ. */
function shown({ flags }: Session, object: KubeObject, other: KubeObject | undefined, when: string): string {
  const { managedFields: _, ...metadata } = object.metadata as Json;
  if (flags.bool("show-secrets") || object.kind !== "Secret" || object["data"] === undefined)
    return yamlText({ ...object, metadata });
  const others = (other?.["data"] ?? {}) as Json;
  const data = Object.entries(object["data"] as Json).map(([key, value]) => [
    key,
    key in others && others[key] !== value ? `*** (${when})` : "***",
  ]);
  return yamlText({ ...object, metadata, data: Object.fromEntries(data) as Json });
}

export const diff: KubectlCommand = {
  name: "diff",
  use: "-f FILENAME",
  short: "Show what apply would change; exits with 1 if there are differences",
  flags: [...FILE_FLAGS, flag.bool("show-secrets", "do not mask the values of Secrets")],
  run: async (session) => {
    const { flags, io } = session;
    if (flags.strings("filename").length === 0) throw new KubectlError("must specify one of -f and -k", 2);
    const directories = ["LIVE", "MERGED"].map((name) => `/tmp/${name}-${String(Math.random()).slice(2, 12)}`);
    try {
      for (const directory of directories) mkdirSync(io.path(directory), { recursive: true, mode: 0o700 });
      for (const manifest of await readManifests(session, flags.strings("filename"), flags.bool("recursive"), true)) {
        const info = await ensureNamespace(session, manifest);
        const [live, merged] = await liveAndMerged(session, info);
        const name = `${merged.apiVersion!.replace("/", ".")}.${merged.kind}.${info.namespace}.${info.name}`;
        writeFileSync(
          io.path(`${directories[0]!}/${name}`),
          live === undefined ? "" : shown(session, live, merged, "before"),
        );
        writeFileSync(io.path(`${directories[1]!}/${name}`), shown(session, merged, live, "after"));
      }
      return (await io.spawn?.(["diff", "-u", "-N", ...directories], {})) ?? 2;
    } catch (error) {
      // exit code 1 is reserved for differences
      throw new KubectlError(failureText(error), 2, true);
    } finally {
      for (const directory of directories) rmSync(io.path(directory), { recursive: true, force: true });
    }
  },
};
