/**
 * The logic that the `kubectl create` subcommands share: build an object from a name and flags, and send it to the
 * server.
 */
import type { KubectlCommand } from "../../command.ts";
import { KubectlError, StatusError } from "../../failures.ts";
import type { Json, KubeObject } from "../../objects/json.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../../output/printer.ts";
import type { Session } from "../../session.ts";
import { manager, SAVE_FLAG, VALIDATE_FLAG } from "../flags.ts";
import { saved } from "../last-applied.ts";
import { create } from "../write.ts";

export const CREATE_FLAGS = [...OUTPUT_FLAGS, DRY_RUN_FLAG, manager("kubectl-create"), VALIDATE_FLAG, SAVE_FLAG];

export interface Generator extends Omit<KubectlCommand, "run"> {
  /** apiVersion and kind */
  readonly type: readonly [string, string];
  /** the noun for the "failed to create" prefix of a server error; if absent, there is no prefix */
  readonly failed?: string;
  /** everything except apiVersion and kind; `metadata` is merged with the name */
  make(session: Session, name: string): Json | Promise<Json>;
}

/** What the metadata of every generated object or template begins with. */
export const emptyMetadata = (session: Session): Json =>
  session.has("generatedWithoutTimestamp") ? {} : { creationTimestamp: null };

export function nameOnly(session: Session): string {
  // the arguments after -- are the container's command
  const words = session.flags.dashIndex < 0 ? session.args : session.args.slice(0, session.flags.dashIndex);
  const [name] = words;
  if (name === undefined || words.length !== 1)
    throw session.usage(`exactly one NAME is required, got ${words.length}`);
  return name;
}

export function generator({
  type: [apiVersion, kind],
  failed,
  make,
  flags = [],
  ...command
}: Generator): KubectlCommand {
  const run = async (session: Session): Promise<undefined> => {
    const name = nameOnly(session);
    const made = await make(session, name);
    const result = resultPrinter(session);
    const mapping = await session.discovery.kind(apiVersion, kind, "");
    const namespace = mapping.namespaced ? session.namespace : "";
    const metadata = {
      ...emptyMetadata(session),
      name,
      ...(made["metadata"] as Json),
      ...(namespace !== "" && session.namespaceGiven && { namespace }),
    };
    const object = saved(session, { apiVersion, kind, ...made, metadata } as KubeObject);
    try {
      result(
        mapping,
        dryRunOf(session) === "client" ? object : await create(session, mapping, namespace, object),
        "created",
      );
    } catch (error) {
      if (!(error instanceof StatusError) || failed === undefined) throw error;
      throw new KubectlError(`failed to create ${failed} ${error.message}`);
    }
    return undefined;
  };
  return { use: "NAME", ...command, flags: [...CREATE_FLAGS, ...flags], run };
}
