/** An object together with its resource mapping, namespace and name. */
import type { Mapping } from "../connection/discovery.ts";
import { KubectlError } from "../failures.ts";
import type { Session } from "../session.ts";
import { type KubeObject, nameOf, namespaceOf, textAt, withAt } from "./json.ts";
import type { Manifest } from "./manifests.ts";

export interface Info {
  readonly mapping: Mapping;
  /** "" for a cluster-scoped object */
  readonly namespace: string;
  readonly name: string;
  readonly object: KubeObject;
  /** the source file; "" for an object from the server */
  readonly source: string;
}

/** Finds an object's type and sets its namespace, from the command line and the object itself. @throws KubectlError */
export async function ensureNamespace(session: Session, { object, source }: Manifest): Promise<Info> {
  const apiVersion = textAt(object, "apiVersion");
  const kind = textAt(object, "kind");
  const name = nameOf(object);
  let mapping: Mapping;
  try {
    mapping = await session.discovery.kind(apiVersion, kind, source);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    throw new KubectlError(
      error.message.replace(
        'name: "" namespace: ""',
        `name: ${JSON.stringify(name)} namespace: ${JSON.stringify(namespaceOf(object))}`,
      ),
    );
  }
  if (!mapping.namespaced) {
    const own = namespaceOf(object);
    return {
      mapping,
      namespace: "",
      name,
      object: own === "" ? object : withAt(object, ["metadata", "namespace"], undefined),
      source,
    };
  }
  const own = namespaceOf(object);
  if (own !== "" && session.namespaceGiven && own !== session.namespace) {
    throw new KubectlError(
      `the namespace from the provided object "${own}" does not match the namespace "${session.namespace}". You must pass '--namespace=${own}' to perform this operation.`,
    );
  }
  const namespace = own || session.namespace;
  return { mapping, namespace, name, object: { ...object, metadata: { ...object.metadata, namespace } }, source };
}
