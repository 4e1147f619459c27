/**
 * Create, update, patch and delete for one resource, as in the generic registry (apiserver
 * pkg/registry/generic/registry/store.go): defaults, validation, optimistic concurrency, finalizers, graceful deletion
 * and managed fields.
 */
import { type FieldError, type KubeObject, type ObjectMeta, PatchError, ShapeError } from "../../schema/index.ts";
import { ApiError, badRequest, conflict, invalid, notFound, type Status } from "../api-error.ts";
import type { PatchType } from "../http/body.ts";
import type { DeleteOptions } from "../http/delete-options.ts";
import type { Kinds } from "../kinds.ts";
import { isPlainObject, type JsonMap, listAt, numberAt, sameJson, textAt } from "../objects/kube-object.ts";
import type { Modify, ResourceStore } from "../storage/resource-store.ts";
import { groupVersion, type ServedType, typeName } from "../served-type.ts";
import { invalidPatchResult, conflicts, wrongTypeError, wrongApplyTypeError, applySchemaError } from "./type-errors.ts";
import { afterRead, beforeCreate, beforeUpdate, countChange, keepOtherParts, withoutStatus } from "./strategies.ts";
import type { Write } from "../admission/write.ts";
import type { User } from "../auth/identity.ts";
import { awaitingCleanup } from "./crd-conditions.ts";
import { keepDecisions, SIGNING_REQUESTS } from "./signing-requests.ts";
import type { StageTrace } from "../tracing/stage-trace.ts";
import { warningsOf } from "../warnings/index.ts";

/** The options of one write request. */
export interface WriteContext {
  readonly manager: string;
  readonly dryRun: boolean;
  /** how unknown fields are handled */
  readonly fieldValidation: "Strict" | "Warn" | "Ignore";
  /** sends a Warning header to the client */
  warn(text: string): void;
  /** managedFields that server-side apply has already computed; if undefined, they are computed here */
  readonly applied?: ObjectMeta["managedFields"];
  /** absent for an in-process controller */
  readonly user?: User;
  /** the server writes another object for the request, such as a quota, so this write has no stages in its trace */
  readonly isSideEffect?: boolean;
}

/** The admission hooks that the rest of the server provides. */
export interface Admission {
  /** Fills in what depends on other objects. @throws ApiError */
  mutate(write: Write): Promise<void>;
  /** Gives a Service its addresses, before validation. @throws ApiError */
  allocate(write: Write): Promise<void>;
  /** The part of validation that follows the schema's, such as CEL rules. @throws ApiError */
  checkRules(write: Write): Promise<void>;
  /** Called for an object that passed schema validation. @throws ApiError */
  validate(write: Write): Promise<void>;
  /** Called when the write has succeeded or failed. */
  ended(write: Write): void;
}

export interface WriteDependencies {
  readonly kinds: Kinds;
  /** the Kubernetes release */
  readonly release: string;
  readonly admission: Admission;
  /** of the current request; undefined if it is not traced */
  stages(): StageTrace | undefined;
  /** RFC 3339 */
  now(): string;
  newUid(): string;
  /** five characters of a generated name */
  newSuffix(): string;
}

const FOREGROUND = "foregroundDeletion";
const ORPHAN = "orphan";
const CRDS = "customresourcedefinitions.apiextensions.k8s.io";
const GRACE_S = 30;
const NAMES_MAX = 63;
const CREATE_TRIES = 8;

export class Writes {
  private readonly type: ServedType;

  constructor(
    private readonly store: ResourceStore,
    private readonly around: WriteDependencies,
  ) {
    this.type = store.type;
  }

  /** @throws ApiError 400, 403, 409, 422 */
  async create(namespace: string, body: JsonMap, context: WriteContext): Promise<KubeObject> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.createOnce(namespace, body, context);
      } catch (error) {
        const taken =
          error instanceof ApiError &&
          error.reason === "AlreadyExists" &&
          textAt(body, "metadata.name") === "" &&
          attempt < CREATE_TRIES;
        if (!taken) throw error;
      }
    }
  }

  private async createOnce(namespace: string, body: JsonMap, context: WriteContext): Promise<KubeObject> {
    const stages = this.stagesOf(context);
    stages?.enter("decoding");
    const object = withoutStatus(this.type, this.read(structuredClone(body), context));
    this.place(object, namespace);
    const { metadata } = object;
    if ((metadata.name ?? "") === "" && (metadata.generateName ?? "") !== "")
      metadata.name = `${metadata.generateName!.slice(0, NAMES_MAX - 5)}${this.around.newSuffix()}`;
    for (const field of ["deletionTimestamp", "deletionGracePeriodSeconds", "selfLink", "managedFields"] as const)
      delete metadata[field];
    metadata.uid = this.around.newUid();
    metadata.creationTimestamp = this.around.now();
    // the creator owns the submitted fields and their defaults, not the fields that the server adds
    this.track(undefined, object, context, "");
    beforeCreate(this.type, object, this.around.release);
    const write: Write = {
      operation: "CREATE",
      type: this.type,
      subresource: "",
      object,
      old: undefined,
      context,
      stages,
    };
    return this.admitNew(write).finally(() => this.around.admission.ended(write));
  }

  private async admitNew(write: Write): Promise<KubeObject> {
    const { object, context, stages } = write;
    stages?.admit(object, undefined);
    await this.around.admission.mutate(write);
    const { metadata } = object;
    stages?.enter("validation");
    if ((metadata.name ?? "") === "")
      throw invalid(this.type, "", [
        {
          reason: "FieldValueRequired",
          message: "Required value: name or generateName is required",
          field: "metadata.name",
        },
      ]);
    await this.validateAndAdmit(write, () => this.around.kinds.validate(object, this.type.schema, this.around.release));
    if (!context.dryRun && (metadata.resourceVersion ?? "") !== "")
      throw new ApiError(500, "", "resourceVersion should not be set on objects to be created");
    if (!context.dryRun) return this.store.create(object);
    if ((await this.store.get(metadata.namespace ?? "", metadata.name!)) !== undefined)
      throw new ApiError(409, "AlreadyExists", `${typeName(this.type)} "${metadata.name!}" already exists`, {
        name: metadata.name!,
        kind: this.type.plural,
      });
    return this.store.tried(object);
  }

  /** Runs the stages between mutating admission and storage. @throws ApiError */
  private async validateAndAdmit(write: Write, errorsOf: () => readonly FieldError[]): Promise<void> {
    const { admission } = this.around;
    write.stages?.enter("validation");
    await admission.allocate(write);
    this.validate(write.object, errorsOf());
    await admission.checkRules(write);
    this.advise(write);
    write.stages?.enter("admission");
    await admission.validate(write);
    write.stages?.enter("storage");
  }

  private stagesOf(context: WriteContext | undefined): StageTrace | undefined {
    return context?.isSideEffect === true ? undefined : this.around.stages();
  }

  /** @param subresource "", "status", "finalize". @throws ApiError */
  async update(
    namespace: string,
    name: string,
    subresource: string,
    body: JsonMap,
    context: WriteContext,
  ): Promise<KubeObject> {
    const object = this.read(structuredClone(body), context);
    this.place(object, namespace);
    checkName(object, name);
    return this.change(namespace, name, subresource, context, () => structuredClone(object));
  }

  /** @throws ApiError */
  async patch(
    namespace: string,
    name: string,
    subresource: string,
    kind: PatchType,
    patch: unknown,
    force: boolean,
    context: WriteContext,
  ): Promise<{ readonly object: KubeObject; readonly created: boolean }> {
    if (kind === "application/apply-patch+yaml") return this.apply(namespace, name, subresource, patch, force, context);
    const object = await this.change(namespace, name, subresource, context, (current) => {
      const outcome = this.patched(current, kind, patch);
      // a patch result is decoded from text with sorted keys
      const changed = this.read(outcome, context, (why) => invalidPatchResult(outcome, why));
      checkName(changed, name);
      const { uid } = changed.metadata;
      if (uid !== undefined && uid !== current.metadata.uid)
        throw invalid(this.type, name, [
          {
            reason: "FieldValueInvalid",
            message: `Invalid value: ${JSON.stringify(uid)}: field is immutable`,
            field: "metadata.uid",
          },
        ]);
      return changed;
    });
    return { object, created: false };
  }

  /**
   * An update by the server itself, such as a new scale. "scale" also changes the object, and "binding" may assign a
   * pod's node.
   */
  async change(
    namespace: string,
    name: string,
    subresource: string,
    context: WriteContext,
    make: Modify,
  ): Promise<KubeObject> {
    const stages = this.stagesOf(context);
    for (;;) {
      stages?.enter("storage");
      const current = await this.store.get(namespace, name);
      if (current === undefined) throw notFound(this.type, name);
      // A patch can be applied only now. A Binding is checked against the stored pod instead.
      if (subresource !== "binding") stages?.enter("decoding");
      const object = make(structuredClone(current));
      const isStale = ![undefined, "", current.metadata.resourceVersion].includes(object.metadata.resourceVersion);
      stages?.enter("storage");
      this.checkUid(object, current);
      this.prepareUpdate(object, current, subresource, context);
      const write: Write = { operation: "UPDATE", type: this.type, subresource, object, old: current, context, stages };
      const written = await this.admitChange(namespace, name, write, current, isStale).finally(() =>
        this.around.admission.ended(write),
      );
      if (written !== undefined) return written;
    }
  }

  /** @param isStale the client's object has another resourceVersion @returns undefined after a write conflict */
  private async admitChange(
    namespace: string,
    name: string,
    write: Write,
    current: KubeObject,
    isStale: boolean,
  ): Promise<KubeObject | undefined> {
    const { object: next, subresource, context, stages } = write;
    stages?.admit(next, current);
    await this.around.admission.mutate(write);
    if (isStale) {
      stages?.enter("storage");
      throw conflict(this.type, name);
    }
    await this.validateAndAdmit(write, () => [
      ...this.newlyWrong(next, current),
      // these subresources change otherwise immutable pod fields, and nothing else
      ...(subresource === "binding" || subresource === "ephemeralcontainers"
        ? []
        : this.around.kinds.validateUpdate(next, this.withDefaults(current))),
    ]);
    if (this.isGone(next) && !context.dryRun) {
      const { resourceVersion } = (await this.store.delete(namespace, name, () => undefined, current)).metadata;
      return { ...next, metadata: { ...next.metadata, ...(resourceVersion === undefined ? {} : { resourceVersion }) } };
    }
    if (sameButFields(next, current) && !this.store.isStale(current)) return current;
    if (context.dryRun) return this.store.tried(next);
    return this.writeAt(namespace, name, current.metadata.resourceVersion, next, current);
  }

  /** In-process controllers get no warnings, because they would ignore them. */
  private advise({ object, old, subresource, context }: Write): void {
    if (context.user === undefined || !["", "scale"].includes(subresource)) return;
    for (const text of warningsOf(this.type, object, old, this.around.release)) context.warn(text);
  }

  /** Applying a default to an object that was stored before the default existed does not count as a change. */
  private withDefaults(stored: KubeObject): KubeObject {
    const object = structuredClone(stored);
    this.around.kinds.applyDefaults(object, this.type.schema);
    return object;
  }

  /** An object stored before a validation rule existed can still get labels and a status, and lose its finalizers. */
  private newlyWrong(next: KubeObject, current: KubeObject): readonly FieldError[] {
    const { kinds, release } = this.around;
    const errors = kinds.validate(next, this.type.schema, release);
    if (errors.length === 0 || this.type.custom) return errors;
    // an invalid element may move within its list; each old error excuses one new one
    const placeless = (error: FieldError): string =>
      kinds.fieldErrorText({ ...error, field: error.field.replace(/\[\d+\]/g, "[]") });
    const known = kinds.validate(current, this.type.schema, release).map(placeless);
    return errors.filter((error) => {
      const at = known.indexOf(placeless(error));
      if (at >= 0) known.splice(at, 1);
      return at < 0;
    });
  }

  /** @returns undefined after a write conflict; the caller retries with the new object */
  private async writeAt(
    namespace: string,
    name: string,
    revision: string | undefined,
    next: KubeObject,
    current: KubeObject,
  ): Promise<KubeObject | undefined> {
    let overtaken = false;
    const written = await this.store.update(
      namespace,
      name,
      (found) => {
        overtaken = found.metadata.resourceVersion !== revision;
        return overtaken ? found : next;
      },
      current,
    );
    return overtaken ? undefined : written;
  }

  private checkUid({ metadata }: KubeObject, current: KubeObject): void {
    if (metadata.uid !== undefined && metadata.uid !== "" && metadata.uid !== current.metadata.uid) {
      const { namespace = "", name = "" } = current.metadata;
      const why = `Precondition failed: UID in precondition: ${metadata.uid}, UID in object meta: ${current.metadata.uid ?? ""}`;
      throw conflict(
        this.type,
        name,
        `StorageError: invalid object, Code: 4, Key: ${this.store.keyOf(namespace, name)}, ResourceVersion: 0, AdditionalErrorMsg: ${why}`,
      );
    }
  }

  private prepareUpdate(object: KubeObject, current: KubeObject, subresource: string, context: WriteContext): void {
    keepSystemFields(object.metadata, current.metadata);
    if (object.apiVersion !== current.apiVersion && !this.type.custom) object.apiVersion = current.apiVersion;
    if (typeName(this.type) === SIGNING_REQUESTS) keepDecisions(object, current, subresource, this.around.now());
    keepOtherParts(this.type, object, current, subresource);
    this.around.kinds.applyDefaults(object, this.type.schema);
    // the client owns the submitted fields, not the derived ones
    if (subresource !== "binding") this.track(current, object, context, subresource);
    if (subresource === "" || subresource === "scale") beforeUpdate(this.type, object, current);
    if (["", "scale", "ephemeralcontainers"].includes(subresource))
      countChange(this.type, object, current, this.around.release);
  }

  private async apply(
    namespace: string,
    name: string,
    subresource: string,
    patch: unknown,
    force: boolean,
    context: WriteContext,
  ): Promise<{ readonly object: KubeObject; readonly created: boolean }> {
    const whole = this.applied(patch as JsonMap);
    const applied = subresource === "" ? withoutStatus(this.type, whole) : whole;
    if (applied.metadata.name !== undefined) checkName(applied, name);
    applied.metadata.name = name;
    if (this.type.namespaced) applied.metadata.namespace = namespace;
    const merged = (live: KubeObject | undefined): KubeObject => {
      const { object, conflicts: found } = this.around.kinds.serverSideApply(
        live,
        structuredClone(applied),
        context.manager,
        force,
        this.around.now(),
        {
          ...(this.type.schema === undefined ? {} : { schema: this.type.schema }),
          subresource,
        },
      );
      if (found.length > 0) throw conflicts(found);
      return this.read(object as unknown as JsonMap, context);
    };
    const stages = this.stagesOf(context);
    stages?.enter("storage");
    if ((await this.store.get(namespace, name)) === undefined) {
      if (subresource !== "") throw notFound(this.type, name);
      const uid = textAt(applied, "metadata.uid");
      if (uid !== "")
        throw conflict(
          this.type,
          name,
          `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
        );
      stages?.enter("decoding");
      const object = merged(undefined);
      return {
        object: await this.create(namespace, object, {
          ...context,
          manager: "",
          applied: object.metadata.managedFields ?? [],
        }),
        created: true,
      };
    }
    return {
      object: await this.change(namespace, name, subresource, { ...context, manager: "" }, merged),
      created: false,
    };
  }

  /** The applied configuration, whose every field must be one of the type's. @throws ApiError 400, 500 */
  private applied(patch: JsonMap): KubeObject {
    const { metadata } = patch;
    const applied = { ...patch, metadata: isPlainObject(metadata) ? { ...metadata } : {} } as unknown as KubeObject;
    if (applied.kind !== this.type.kind || applied.apiVersion !== groupVersion(this.type))
      throw wrongApplyTypeError(applied);
    if (applied.metadata.managedFields !== undefined) throw badRequest("metadata.managedFields must be nil");
    try {
      const [unknown] = [...this.around.kinds.readObject(structuredClone(patch), this.type.schema).unknown].sort();
      if (unknown !== undefined) throw applySchemaError(applied, unknown);
    } catch (error) {
      throw error instanceof ShapeError ? applySchemaError(applied, error) : error;
    }
    return applied;
  }

  /**
   * @param context if absent, admission is skipped @returns the DELETE response: the object while it remains, otherwise
   * a Status @throws ApiError
   */
  async delete(
    namespace: string,
    name: string,
    options: DeleteOptions,
    context?: WriteContext,
  ): Promise<KubeObject | Status> {
    const stages = this.stagesOf(context);
    for (;;) {
      stages?.enter("storage");
      const current = await this.store.get(namespace, name);
      if (current === undefined) throw notFound(this.type, name);
      this.checkPreconditions(current, options);
      if (context !== undefined) {
        const write: Write = {
          operation: "DELETE",
          type: this.type,
          subresource: "",
          object: current,
          old: current,
          context,
          stages,
        };
        stages?.admit(current, undefined);
        await this.around.admission.mutate(write);
        stages?.enter("admission");
        await this.around.admission.validate(write);
        stages?.enter("storage");
      }
      // a terminating namespace must be emptied first, regardless of further delete requests
      if (
        typeName(this.type) === "namespaces" &&
        current.metadata.deletionTimestamp !== undefined &&
        listAt(current, "spec.finalizers").length > 0
      )
        return current;
      const marked = this.marked(structuredClone(current), options);
      if (this.isGone(marked)) {
        if (options.dryRun) return this.deleted(current);
        const gone = await this.store.delete(
          namespace,
          name,
          (found) => {
            if (found.metadata.resourceVersion !== current.metadata.resourceVersion)
              this.checkPreconditions(found, options);
          },
          current,
        );
        if (typeName(this.type) === "pods")
          return { ...marked, metadata: { ...marked.metadata, resourceVersion: gone.metadata.resourceVersion! } };
        return ["namespaces", "services"].includes(typeName(this.type)) ? gone : this.deleted(gone);
      }
      if (sameJson(marked, current) || options.dryRun) return marked;
      const written = await this.writeAt(namespace, name, current.metadata.resourceVersion, marked, current);
      if (written !== undefined) return written;
    }
  }

  private checkPreconditions({ metadata }: KubeObject, { uid, resourceVersion }: DeleteOptions): void {
    const { name = "" } = metadata;
    // here Kubernetes names the kind, not the resource
    const subject = { ...this.type, plural: this.type.kind };
    if (uid !== "" && uid !== metadata.uid) {
      throw conflict(
        subject,
        name,
        `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid ?? ""}). The object might have been deleted and then recreated`,
      );
    }
    if (resourceVersion !== "" && resourceVersion !== metadata.resourceVersion) {
      throw conflict(
        subject,
        name,
        `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${metadata.resourceVersion ?? ""}). The object might have been modified`,
      );
    }
  }

  /** The object as marked for deletion, in case it is not removed immediately. */
  private marked(object: KubeObject, options: DeleteOptions): KubeObject {
    const { metadata } = object;
    if (typeName(this.type) === CRDS && metadata.deletionTimestamp === undefined)
      return awaitingCleanup(object, this.around.now());
    const finalizers = new Set(metadata.finalizers);
    if (options.propagation === "Orphan") finalizers.add(ORPHAN).delete(FOREGROUND);
    else if (options.propagation === "Foreground") finalizers.add(FOREGROUND).delete(ORPHAN);
    else if (options.propagation === "Background") {
      finalizers.delete(ORPHAN);
      finalizers.delete(FOREGROUND);
    }
    if (finalizers.size > 0) metadata.finalizers = [...finalizers];
    else delete metadata.finalizers;
    const grace = this.grace(object, options);
    const shorter = metadata.deletionGracePeriodSeconds === undefined || grace < metadata.deletionGracePeriodSeconds;
    if (metadata.deletionTimestamp === undefined || (typeName(this.type) === "pods" && shorter)) {
      const from = Date.parse(this.around.now());
      metadata.deletionTimestamp = new Date(from + grace * 1000).toISOString().replace(/\.\d+Z$/, "Z");
      if (typeName(this.type) !== "namespaces") metadata.deletionGracePeriodSeconds = grace;
      if (typeof metadata.generation === "number") metadata.generation++;
    }
    if (typeName(this.type) === "namespaces")
      object["status"] = { ...(isPlainObject(object["status"]) ? object["status"] : {}), phase: "Terminating" };
    return object;
  }

  private grace(object: KubeObject, { grace }: DeleteOptions): number {
    if (typeName(this.type) !== "pods") return 0;
    if (textAt(object, "spec.nodeName") === "" || ["Succeeded", "Failed"].includes(textAt(object, "status.phase")))
      return 0;
    return Math.max(0, grace ?? numberAt(object, "spec.terminationGracePeriodSeconds", GRACE_S));
  }

  /** Whether deletion was requested and nothing blocks it any more. */
  private isGone(object: KubeObject): boolean {
    const { metadata } = object;
    if (metadata.deletionTimestamp === undefined || (metadata.finalizers?.length ?? 0) > 0) return false;
    if (typeName(this.type) === "namespaces") return listAt(object, "spec.finalizers").length === 0;
    return (metadata.deletionGracePeriodSeconds ?? 0) === 0;
  }

  private deleted(object: KubeObject): Status {
    const { group, plural } = this.type;
    const { name = "", uid = "" } = object.metadata;
    return {
      kind: "Status",
      apiVersion: "v1",
      metadata: {},
      status: "Success",
      details: { name, ...(group === "" ? {} : { group }), kind: plural, uid },
    };
  }

  private patched(current: KubeObject, kind: PatchType, patch: unknown): JsonMap {
    const { kinds } = this.around;
    const start: JsonMap = structuredClone(current);
    switch (kind) {
      case "application/strategic-merge-patch+json":
        return kinds.strategicMerge({ apiVersion: current.apiVersion, kind: current.kind }, start, patch as JsonMap);
      case "application/merge-patch+json":
        return kinds.jsonMerge(start, patch) as JsonMap;
      case "application/json-patch+json":
        try {
          return kinds.jsonPatch(start, patch as unknown[]) as JsonMap;
        } catch (error) {
          if (!(error instanceof PatchError)) throw error;
          // the details are withheld from the client, as in Kubernetes
          throw new ApiError(
            422,
            "Invalid",
            "the server rejected our request due to an error in our request",
            {},
            { cause: error },
          );
        }
      case "application/apply-patch+yaml":
        throw badRequest("an apply patch is not valid here");
    }
  }

  /**
   * @param refuse builds the error if the JSON is not an object of this type @throws ApiError 400, or the error from
   * `refuse`
   */
  private read(json: JsonMap, context: WriteContext, refuse?: (why: string) => ApiError): KubeObject {
    const { kind, version } = this.type;
    if (!this.type.custom) {
      json["apiVersion"] ??= groupVersion(this.type);
      json["kind"] ??= kind;
    }
    if (json["kind"] !== kind || json["apiVersion"] !== groupVersion(this.type)) throw wrongTypeError(this.type, json);
    const unfit = (why: string, cause?: unknown): ApiError =>
      refuse?.(why) ??
      new ApiError(
        400,
        "BadRequest",
        `${kind} in version "${version}" cannot be handled as a ${kind}: ${why}`,
        undefined,
        { cause },
      );
    let found: { readonly object: KubeObject; readonly unknown: readonly string[] };
    try {
      found = this.around.kinds.readObject(json, this.type.schema);
    } catch (error) {
      if (!(error instanceof ShapeError)) throw error;
      throw unfit(error.message, error);
    }
    const unknown = refuse === undefined ? found.unknown : [...found.unknown].sort();
    if (unknown.length > 0) {
      if (context.fieldValidation === "Strict") throw unfit(`strict decoding error: ${unknown.join(", ")}`);
      if (context.fieldValidation === "Warn") for (const text of unknown) context.warn(text);
    }
    found.object.metadata ??= {};
    this.around.kinds.applyDefaults(found.object, this.type.schema);
    afterRead(this.type, found.object);
    return found.object;
  }

  private place(object: KubeObject, namespace: string): void {
    const { metadata } = object;
    if (!this.type.namespaced) delete metadata.namespace;
    else if (metadata.namespace === undefined || metadata.namespace === "") metadata.namespace = namespace;
    else if (metadata.namespace !== namespace)
      throw badRequest(`the namespace of the provided object does not match the namespace sent on the request`);
  }

  private validate(object: KubeObject, errors: readonly FieldError[]): void {
    if (errors.length === 0) return;
    const causes = errors.map((error) => {
      const text = this.around.kinds.fieldErrorText(error);
      return {
        reason: error.type as string,
        message: text.startsWith(`${error.field}: `) ? text.slice(error.field.length + 2) : text,
        field: error.field,
      };
    });
    throw invalid(this.type, object.metadata.name ?? "", causes);
  }

  private track(before: KubeObject | undefined, after: KubeObject, context: WriteContext, subresource: string): void {
    if (context.applied !== undefined) after.metadata.managedFields = context.applied;
    if (context.manager === "") return;
    const fields = this.around.kinds.trackUpdate(
      before,
      after,
      context.manager,
      "Update",
      subresource,
      subresource === "scale" ? undefined : this.around.now(),
      this.type.schema,
    );
    if (fields.length > 0) after.metadata.managedFields = fields;
    else delete after.metadata.managedFields;
  }
}

/** @throws ApiError 400 */
function checkName({ metadata }: KubeObject, name: string): void {
  if ((metadata.name ?? "") === "")
    throw badRequest(`the name of the object (${name} based on URL) was undeterminable: name must be provided`);
  if (metadata.name !== name)
    throw badRequest(`the name of the object (${metadata.name!}) does not match the name on the URL (${name})`);
}

function keepSystemFields(metadata: ObjectMeta, current: ObjectMeta): void {
  for (const field of [
    "uid",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "generation",
    "resourceVersion",
    "generateName",
  ] as const) {
    if (current[field] === undefined) delete metadata[field];
    else (metadata as JsonMap)[field] = current[field];
  }
  if (metadata.managedFields === undefined && current.managedFields !== undefined)
    metadata.managedFields = current.managedFields;
}

/** Whether the objects differ only in managedFields timestamps. */
function sameButFields(a: KubeObject, b: KubeObject): boolean {
  const bare = (object: KubeObject): JsonMap => {
    const { managedFields = [], ...metadata } = object.metadata;
    const owners = managedFields.map(({ manager, operation, apiVersion, subresource, fieldsV1 }) => [
      [manager, operation, apiVersion, subresource].join(),
      fieldsV1,
    ]);
    return { ...object, metadata: { ...metadata, owners: Object.fromEntries(owners) as JsonMap } };
  };
  return sameJson(bare(a), bare(b));
}
