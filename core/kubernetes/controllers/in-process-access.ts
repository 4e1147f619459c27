/** API access for controllers inside the API server process, without authentication. */
import type { KubeObject } from "../schema/index.ts";
import { noSuchResource } from "../server/api-error.ts";
import type { Api, Resource } from "../server/api.ts";
import type { DeleteOptions } from "../server/http/delete-options.ts";
import { type JsonMap, textAt } from "../server/objects/kube-object.ts";
import { EVERYTHING, type ListOptions } from "../server/http/list-options.ts";
import type { Modify } from "../server/storage/resource-store.ts";
import { groupVersion, type ServedType } from "../server/served-type.ts";
import { controllerTraceStart } from "../server/tracing/request-trace.ts";
import type { WriteContext } from "../server/registry/writes.ts";
import type { ApiAccess, ApiWatchSink, Fields, Kind } from "./api-access.ts";
import { jsonText, jsonValue } from "../schema/json-text.ts";

const kindOf = (type: ServedType): Kind => ({
  ...type,
  scales: type.subresources.some(({ name }) => name === "scale"),
});
const context = (manager: string): WriteContext => ({
  manager,
  dryRun: false,
  fieldValidation: "Ignore",
  warn: () => undefined,
});
const having = (fields: Fields): ListOptions => ({
  ...EVERYTHING,
  fields: Object.entries(fields).map(([path, value]) => ({ path, equal: true, value })),
});

export class InProcessApiAccess implements ApiAccess {
  /** @param agent the name under which its watches are traced */
  constructor(
    private readonly api: Api,
    private readonly agent = "controllers",
  ) {}

  stored(): Promise<readonly Kind[]> {
    return Promise.resolve(this.api.stored.map(kindOf));
  }

  undiscovered(): Promise<readonly string[]> {
    return Promise.resolve(this.api.apiServices.unavailable.map(groupVersion));
  }

  byKind(apiVersion: string, kind: string): Promise<Kind | undefined> {
    const found = this.api.byKind(apiVersion, kind);
    return Promise.resolve(found && kindOf(found.type));
  }

  async get(group: string, plural: string, namespace: string, name: string): Promise<KubeObject> {
    return this.resource(group, plural).reads.get(namespace, name);
  }

  async list(group: string, plural: string, namespace: string, fields: Fields = {}): Promise<readonly KubeObject[]> {
    return (await this.resource(group, plural).reads.list(namespace, having(fields))).items;
  }

  async listCached(group: string, plural: string): Promise<readonly KubeObject[]> {
    return (await this.resource(group, plural).reads.list("", { ...EVERYTHING, resourceVersion: "0" })).items;
  }

  watch(group: string, plural: string, fields: Fields, sink: ApiWatchSink): () => void {
    const stream = this.api.trace.stream({
      from: "controller",
      group,
      resource: plural,
      namespace: "",
      user: "",
      agent: this.agent,
      command: "",
      session: "",
      asked: "0",
    });
    let filling = true;
    const event = (type: string, object: KubeObject): void => {
      stream.sent(type, Number(object.metadata.resourceVersion));
      if (type === "BOOKMARK" && filling) stream.open();
      filling &&= type !== "BOOKMARK";
      sink.event(type, object);
    };
    const ended = (why: string): void => {
      stream.end("the watch failed");
      sink.ended(why);
    };
    const options = { ...having(fields), resourceVersion: "0", initialEvents: true, bookmarks: true };
    const opened = this.resource(group, plural)
      .reads.watch("", options, { event, error: () => ended("") })
      .catch((error: unknown) => void ended((error as Error).message));
    return () => void opened.then((end) => end?.());
  }

  create(group: string, plural: string, object: JsonMap, as: string): Promise<KubeObject> {
    // as over HTTP, undefined values are omitted instead of rejected
    const body = jsonValue(jsonText(object)) as JsonMap;
    return this.traced("create", group, plural, object, "", as, ({ writes }, namespace) =>
      writes.create(namespace, body, context(as)),
    );
  }

  change(
    group: string,
    plural: string,
    object: KubeObject,
    subresource: string,
    as: string,
    make: Modify,
  ): Promise<KubeObject> {
    return this.traced("update", group, plural, object, subresource, as, ({ writes }, namespace, name) =>
      writes.change(namespace, name, subresource, context(as), make),
    );
  }

  remove(group: string, plural: string, object: KubeObject, as: string, options: DeleteOptions): Promise<KubeObject> {
    return this.traced(
      "delete",
      group,
      plural,
      object,
      "",
      as,
      async ({ writes }, namespace, name) => (await writes.delete(namespace, name, options)) as KubeObject,
    );
  }

  private traced(
    verb: string,
    group: string,
    resource: string,
    object: JsonMap,
    subresource: string,
    as: string,
    write: (resource: Resource, namespace: string, name: string) => Promise<KubeObject>,
  ): Promise<KubeObject> {
    const [namespace, name] = [textAt(object, "metadata.namespace"), textAt(object, "metadata.name")];
    const start = {
      ...controllerTraceStart(as, verb),
      group,
      resource,
      subresource,
      namespace,
      name,
      owners: this.api.ownersOf(object),
    };
    return this.api.trace.during(start, async () => write(this.resource(group, resource), namespace, name));
  }

  /** A CRD may have been deleted since its resource was listed. */
  private resource(group: string, plural: string): Resource {
    const found = this.api.named(group, plural);
    if (found === undefined) throw noSuchResource();
    return found;
  }
}
