/**
 * Resolves the objects that a command line refers to: `pods`, `pod web db`, `pod/web svc/db`, `-f file`, `-l app=web`,
 * `--all`. It follows kubectl's resource.Builder, including its errors.
 */
import { parseLabelSelector } from "../../../kubernetes/server/objects/selector-text.ts";
import { matchesLabels } from "../../../kubernetes/server/objects/selectors.ts";
import { ensureNamespace, type Info } from "./infos.ts";
import { isReason, KubectlError, StatusError, throwAll } from "../failures.ts";
import { apiVersionOf, type Mapping, pathOf } from "../connection/discovery.ts";
import type { Session } from "../session.ts";
import { type Json, type KubeObject, mapsAt, nameOf, namespaceOf, textAt } from "./json.ts";
import { type Manifest, readManifests } from "./manifests.ts";

/** A whole collection, or named objects of it. */
export interface Wanted {
  readonly mapping: Mapping;
  /** "" for all */
  readonly namespace: string;
  /** undefined for the whole collection */
  readonly name: string | undefined;
}

export interface WantedOptions {
  readonly selector?: string;
  readonly fieldSelector?: string;
  readonly allNamespaces?: boolean;
  /** a type alone is not enough */
  readonly namesNeeded?: boolean;
  readonly all?: boolean;
}

const BOTH_FORMS =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'";

/** @returns the resolved targets, and whether several types were requested @throws KubectlError */
export async function wantedOf(
  session: Session,
  args: readonly string[],
  options: WantedOptions = {},
): Promise<{ wanted: Wanted[]; several: boolean; single: boolean }> {
  const { discovery } = session;
  const place = (mapping: Mapping): string =>
    mapping.namespaced && options.allNamespaces !== true ? session.namespace : "";
  const selecting = Boolean(options.selector) || Boolean(options.fieldSelector);
  const named = (): void => {
    if (selecting || options.all === true)
      throw new KubectlError("name cannot be provided when a selector is specified");
    if (options.allNamespaces === true)
      throw new KubectlError("a resource cannot be retrieved by name across all namespaces");
  };
  if (args.some((arg) => arg.includes("/"))) {
    if (!args.every((arg) => arg.includes("/"))) throw new KubectlError(BOTH_FORMS);
    named();
    const wanted: Wanted[] = [];
    const types = new Set<Mapping>();
    for (const arg of args) {
      const parts = arg.split("/");
      if (parts.length !== 2)
        throw new KubectlError(`arguments in resource/name form may not have more than one slash`);
      const [type, name] = parts as [string, string];
      if (type === "" || name === "")
        throw new KubectlError(`arguments in resource/name form must have a single resource and name`);
      const mapping = await discovery.resolve(type);
      types.add(mapping);
      wanted.push({ mapping, namespace: place(mapping), name });
    }
    return { wanted, several: types.size > 1, single: args.length === 1 };
  }
  const [list = "", ...names] = args;
  const mappings = await discovery.types(list);
  const several = mappings.length > 1;
  if (names.length > 0) {
    named();
    return {
      wanted: mappings.flatMap((mapping) => names.map((name) => ({ mapping, namespace: place(mapping), name }))),
      several,
      single: names.length === 1 && mappings.length === 1,
    };
  }
  if (options.namesNeeded === true && !selecting && options.all !== true)
    throw new KubectlError("resource(s) were provided, but no name was specified");
  return {
    wanted: mappings.map((mapping) => ({ mapping, namespace: place(mapping), name: undefined })),
    several,
    single: false,
  };
}

export interface InfosOptions extends WantedOptions {
  readonly filenames?: readonly string[];
  readonly recursive?: boolean;
  /** the error message if there are no arguments */
  readonly nothing?: string;
  readonly ignoreNotFound?: boolean;
  /** fetch the objects in files from the server */
  readonly live?: boolean;
}

const NO_RESOURCES =
  "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

/** Every selected object, fetched from the server. Objects from files are returned as written, unless `live` is set. */
export async function infosOf(
  session: Session,
  args: readonly string[],
  options: InfosOptions = {},
): Promise<{ infos: Info[]; errors: unknown[] }> {
  const infos: Info[] = [];
  const errors: unknown[] = [];
  const filenames = options.filenames ?? [];
  if (filenames.length > 0) {
    if (args.length > 0)
      throw new KubectlError(
        "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well",
      );
    for (const manifest of labelled(
      await readManifests(session, filenames, options.recursive === true, false),
      options.selector,
    )) {
      const info = await ensureNamespace(session, manifest);
      if (options.live !== true) infos.push(info);
      else
        await collect(
          errors,
          async () =>
            void infos.push({
              ...info,
              object: await session.client.get<KubeObject>(pathOf(info.mapping, info.namespace, info.name)),
            }),
        );
    }
    return { infos, errors };
  }
  if (args.length === 0) throw new KubectlError(options.nothing ?? NO_RESOURCES);
  const { wanted } = await wantedOf(session, args, { ...options, namesNeeded: options.namesNeeded ?? true });
  for (const { mapping, namespace, name } of wanted) {
    const add = (object: KubeObject): void =>
      void infos.push({ mapping, namespace: namespaceOf(object), name: nameOf(object), object, source: "" });
    await collect(errors, async () => {
      try {
        if (name !== undefined) add(await session.client.get<KubeObject>(pathOf(mapping, namespace, name)));
        else (await listAll(session, mapping, namespace, options)).forEach(add);
      } catch (error) {
        if (options.ignoreNotFound !== true || !isReason(error, "NotFound")) throw error;
      }
    });
  }
  return { infos, errors };
}

/** The objects on the server that the arguments and the command's selection flags refer to. */
export function selectedObjects(
  session: Session,
  args = session.args,
  more: InfosOptions = {},
): ReturnType<typeof infosOf> {
  const { flags } = session;
  const text = (name: string): string => (flags.has(name) ? flags.string(name) : "");
  const isSet = (name: string): boolean => flags.has(name) && flags.bool(name);
  return infosOf(session, args, {
    filenames: flags.has("filename") ? flags.strings("filename") : [],
    recursive: isSet("recursive"),
    selector: text("selector"),
    fieldSelector: text("field-selector"),
    all: isSet("all"),
    allNamespaces: isSet("all-namespaces"),
    live: true,
    ...more,
  });
}

function labelled(manifests: readonly Manifest[], selector = ""): readonly Manifest[] {
  try {
    const wanted = parseLabelSelector(selector);
    return manifests.filter(({ object }) => matchesLabels(wanted, object.metadata.labels));
  } catch (error) {
    throw new KubectlError(
      `the provided selector ${JSON.stringify(selector)} is not valid: ${(error as Error).message}`,
    );
  }
}

/**
 * Processes the objects of -f in order, since one may define the type of the next. A failure does not stop the others.
 */
export async function eachOfFiles(
  session: Session,
  verb: string,
  work: (info: Info) => Promise<void>,
): Promise<undefined> {
  const { flags } = session;
  if (flags.strings("filename").length === 0) throw new KubectlError("must specify one of -f and -k");
  if (session.args.length > 0) throw session.usage(`Unexpected args: [${session.args.join(" ")}]`);
  const manifests = labelled(
    await readManifests(session, flags.strings("filename"), flags.bool("recursive"), true),
    flags.has("selector") ? flags.string("selector") : "",
  );
  if (manifests.length === 0) throw new KubectlError(`no objects passed to ${verb}`);
  const errors: unknown[] = [];
  for (const manifest of manifests) {
    try {
      const info = await ensureNamespace(session, manifest);
      await work(info);
      if (info.mapping.kind === "CustomResourceDefinition") session.discovery.forget();
    } catch (error) {
      if (!(error instanceof StatusError || error instanceof KubectlError)) throw error;
      errors.push(error);
    }
  }
  throwAll(errors);
  return undefined;
}

async function collect(errors: unknown[], work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Error) || error.name !== "StatusError") throw error;
    errors.push(error);
  }
}

const CHUNK = 500;

/** All objects of a collection, in pages. */
export async function listAll(
  session: Session,
  mapping: Mapping,
  namespace: string,
  options: { readonly selector?: string; readonly fieldSelector?: string } = {},
): Promise<KubeObject[]> {
  const found: KubeObject[] = [];
  for (let next: string | undefined = ""; next !== undefined;) {
    const page: Json = await session.client.get(pathOf(mapping, namespace), {
      query: {
        limit: String(CHUNK),
        labelSelector: options.selector || undefined,
        fieldSelector: options.fieldSelector || undefined,
        continue: next || undefined,
      },
    });
    // the items of a list have no apiVersion or kind
    for (const item of mapsAt(page, "items"))
      found.push({ apiVersion: apiVersionOf(mapping), kind: mapping.kind, ...item } as KubeObject);
    next = textAt(page, "metadata.continue") || undefined;
  }
  return found;
}
