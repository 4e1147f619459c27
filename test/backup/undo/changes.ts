/** Random changes to the application of `twins.ts`. Every new value is unique, so no change is hidden by an equal value. */
import type { Random } from "../../../core/base/platform/random.ts";
import {
  type Apply,
  base64,
  BINDING,
  CLAIM,
  claimSpec,
  DB,
  DEFINITION,
  LOGIN,
  NAMESPACE,
  type Json,
  type Objects,
  OTHER_DB,
  ROLE,
  SERVICE,
  SETTINGS,
  STORE,
  subject,
  type Twin,
  VOLUME,
  WEB,
} from "./twins.ts";

export interface Change {
  readonly title: string;
  /** the objects that it writes */
  readonly touches: readonly string[];
  /** @returns false if it was refused, or had nothing to change */
  run(twin: Twin): Promise<boolean>;
  /** Call it if the change was made in both namespaces. */
  keep?(): void;
  /** It deletes claims, so their volumes must have the reclaim policy Retain. */
  readonly releasesVolumes?: true;
}

type Edit = (object: Json) => unknown;

const EDITABLE = [SETTINGS, LOGIN, WEB, WEB, STORE, SERVICE, ROLE, BINDING, DB, OTHER_DB, DEFINITION];
const container = (object: Json): Json => object.spec.template.spec.containers[0];
const properties = (object: Json): Json => object.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties;

export class Changes {
  private count = 1;

  /** @param manifests the team's repository @param team how the team applies them */
  constructor(
    private readonly random: Random,
    readonly manifests: Objects,
    readonly team: Apply,
  ) {}

  bad(): Change {
    return this.pick<() => Change>([
      () => this.apply(this.some(), { ...this.team, force: true }, "the team's apply"),
      () => this.apply(this.some(), { ...this.team, force: true }, "the team's apply"),
      () => this.apply(this.some(), {}, "a client-side apply"),
      () => this.apply(this.some(), { manager: "other", force: true }, "another server-side apply"),
      () => this.edit(this.pick(EDITABLE)),
      () => this.edit(this.pick(EDITABLE)),
      () => this.edit(this.pick([...EDITABLE, CLAIM, VOLUME, NAMESPACE])),
      () => this.scale(this.pick([WEB, STORE]), 2),
      () => this.delete(this.pick([SETTINGS, LOGIN, WEB, STORE, SERVICE, ROLE, BINDING, DB])),
      () => ({ ...this.delete(this.pick([NAMESPACE, DEFINITION, CLAIM])), releasesVolumes: true }),
      () => this.pick([() => this.create(), () => this.rebind(), () => this.policy()])(),
    ])();
  }

  /** Before the mistake. */
  earlier(near: readonly string[]): Change {
    const id = this.pick([WEB, ...near.filter((one) => EDITABLE.includes(one))]);
    return id === WEB && this.random.below(2) === 0 ? this.scale(WEB, 4) : this.edit(id);
  }

  /** @param near objects that it prefers, so that changes meet */
  good(near: readonly string[]): Change {
    const nearby = near.filter((id) => EDITABLE.includes(id));
    const id = this.pick(nearby.length > 0 && this.random.below(3) > 0 ? nearby : EDITABLE);
    return this.pick<() => Change>([
      () => this.apply([id], { ...this.team, force: true }, "the team's apply"),
      () => this.apply([id], { ...this.team, force: true }, "the team's apply"),
      () => this.edit(id),
      () => this.edit(id),
      () => this.edit(id),
      () => this.edit(id),
      () => this.scale(id === STORE ? STORE : WEB, 3),
      () =>
        this.pick([
          () => this.create(),
          () => this.moveVolume(),
          () => this.delete(this.pick([id === DEFINITION ? DB : id, SETTINGS])),
        ])(),
    ])();
  }

  /** The team's next release, which changes and drops fields in every object. */
  nextRelease(): Objects {
    const next = structuredClone(this.manifests);
    for (const [id, object] of Object.entries(next))
      for (let count = 0; count < 3; count++) this.editOf(id, false)(object);
    return next;
  }

  private pick<T>(list: readonly T[]): T {
    return list[this.random.below(list.length)]!;
  }

  private some(): string[] {
    const ids = [...new Set([this.pick(EDITABLE), this.pick(EDITABLE), this.pick(EDITABLE)])];
    return ids.includes(DEFINITION) ? [DEFINITION] : ids;
  }

  private editOf(id: string, mayPrune = true): Edit {
    const value = `v${++this.count}`;
    const number = this.count;
    const [at, key] = [this.random.below(3), this.pick(["a", "b", "c.conf", value])];
    const text = id === LOGIN ? base64(value) : `${value} <&> "ü" 😀`;
    const image: Edit = (one) => (container(one).image = `image:${value}`);
    const data: Edit[] = [
      (one) => ((one.data ??= {})[key] = text),
      (one) => ((one.data ??= {})[key] = text),
      (one) => delete one.data?.[key],
    ];
    const db: Edit[] = [
      (one) => (one.spec[["size", "engine", "backup"][at]!] = value),
      (one) => delete one.spec.engine,
      (one) => one.spec.users.push({ name: value, role: "r" }),
      (one) => (one.spec.users[0].role = value),
    ];
    const edits: Record<string, Edit[]> = {
      [SETTINGS]: data,
      [LOGIN]: data,
      [WEB]: [
        image,
        (one) => (one.spec.template.spec.containers.at(-1).image = `image:${value}`),
        (one) => (container(one).env ??= []).splice(at, 0, { name: value.toUpperCase(), value }),
        (one) => container(one).env?.splice(at, 1),
        (one) => container(one).env?.[at] && (container(one).env[at].value = value),
        (one) => (container(one).args[at] = `--${value}`),
        (one) => (container(one).resources = { limits: { memory: `${number}Mi` } }),
        (one) => (container(one).livenessProbe = { tcpSocket: { port: number } }),
        (one) => (one.spec.minReadySeconds = number),
      ],
      [STORE]: [image, (one) => (one.spec.minReadySeconds = number)],
      [SERVICE]: [
        (one) => one.spec.ports.push({ name: value, port: 1000 + number }),
        (one) => (one.spec.ports[0].targetPort = number),
        (one) => (one.spec.selector.app = value),
      ],
      [ROLE]: [
        (one) => one.rules.push({ apiGroups: [""], resources: [value], verbs: ["get"] }),
        (one) => one.rules[at % 2].verbs.push(value),
      ],
      [BINDING]: [(one) => (one.subjects ??= []).push(subject(value)), (one) => one.subjects?.splice(at, 1)],
      [DB]: db,
      [OTHER_DB]: db,
      [DEFINITION]: [
        (one) => (properties(one)[value] = { type: "string" }),
        (one) => (properties(one).size.description = value),
        ...(mayPrune ? [(one: Json) => delete properties(one).spare] : []),
      ],
    };
    const label = this.pick(["team", value]);
    const mark: Edit = (one) => ((one.metadata.labels ??= {})[label] = value);
    return this.pick([...(edits[id] ?? []), ...(edits[id] ?? []), mark]);
  }

  private apply(ids: readonly string[], how: Apply, title: string): Change {
    const objects = Object.fromEntries(ids.map((id) => [id, structuredClone(this.manifests[id])]));
    for (const id of ids) for (let count = this.random.below(2); count >= 0; count--) this.editOf(id)(objects[id]);
    return {
      title: `${title} of ${JSON.stringify(objects)}`,
      touches: ids,
      run: async (twin) => (await twin.apply(objects, how)).length < ids.length,
      keep: () => Object.assign(this.manifests, objects),
    };
  }

  /** As `kubectl edit`, it patches what the edit has changed in the live object. */
  edit(id: string): Change {
    const edit = this.editOf(id);
    return {
      title: `an edit of ${id}: ${edit.toString()}`,
      touches: [id],
      async run(twin) {
        const live = await twin.get(id);
        if (live === undefined) return false;
        const edited = structuredClone(live);
        edit(edited);
        const patch = mergePatch(live, edited);
        return patch !== undefined && twin.patch(id, "merge", patch);
      },
    };
  }

  private scale(id: string, replicas: number): Change {
    return {
      title: `scaling ${id} to ${replicas}`,
      touches: [id],
      run: async (twin) =>
        (await twin.get(id))?.spec.replicas !== replicas && twin.patch(`${id}/scale`, "merge", { spec: { replicas } }),
    };
  }

  private delete(id: string): Change {
    const touches = id === DB ? [id, "secrets/generated"] : [id];
    return { title: `deleting ${id}`, touches, run: (twin) => twin.delete(id) };
  }

  private create(): Change {
    const name = `new-${++this.count}`;
    const run = (twin: Twin) =>
      twin.create("configmaps", { metadata: { name }, data: { name } }).then(
        () => true,
        () => false,
      );
    return { title: `creating ${name}`, touches: [`configmaps/${name}`], run };
  }

  /** The only way to give a binding another role. */
  private rebind(): Change {
    const binding = { ...this.manifests[BINDING], roleRef: { ...this.manifests[BINDING].roleRef, name: "admin" } };
    return {
      title: "binding another role",
      touches: [BINDING],
      run: async (twin) =>
        (await twin.delete(BINDING)) && (await twin.apply({ [BINDING]: binding }, this.team)).length === 0,
    };
  }

  private policy(): Change {
    return {
      title: "the other reclaim policy",
      touches: [VOLUME],
      async run(twin) {
        const policy = (await twin.get(VOLUME)).spec.persistentVolumeReclaimPolicy === "Retain" ? "Delete" : "Retain";
        return twin.patch(VOLUME, "merge", { spec: { persistentVolumeReclaimPolicy: policy } });
      },
    };
  }

  /** In the usual way, and afterward with the reclaim policy Delete. */
  private moveVolume(): Change {
    const policy = (name: string) => ({ spec: { persistentVolumeReclaimPolicy: name } });
    return {
      title: "moving the volume to another claim",
      touches: [VOLUME, CLAIM],
      async run(twin) {
        if ((await twin.get(NAMESPACE)) === undefined || (await twin.get("persistentvolumeclaims/moved")) !== undefined)
          return false;
        await twin.patch(VOLUME, "merge", policy("Retain"));
        await twin.delete(CLAIM);
        await twin.patch(VOLUME, "merge", { spec: { claimRef: { name: "moved", uid: null, resourceVersion: null } } });
        await twin.create("persistentvolumeclaims", { metadata: { name: "moved" }, spec: claimSpec });
        await twin.bound("moved");
        return twin.patch(VOLUME, "merge", policy("Delete"));
      },
    };
  }
}

function mergePatch(from: Json, to: Json): unknown {
  if (JSON.stringify(from) === JSON.stringify(to)) return undefined;
  const isMap = (value: unknown): boolean => typeof value === "object" && value !== null && !Array.isArray(value);
  if (!isMap(from) || !isMap(to)) return to ?? null;
  return Object.fromEntries(
    Object.keys({ ...from, ...to }).map((field) => [field, mergePatch(from[field], to[field])]),
  );
}
