/** Reads the current objects as an API server would. It never reads the history from before a restore. */
import { isUnavailable, MIB } from "../../../findings/index.ts";
import { rulesFor } from "../../../../kubernetes/server/storage/encryption-config.ts";
import { type Transformer, transformerOf } from "../../../../kubernetes/server/storage/encryption.ts";
import { checkpoint, isEncrypted, type StoredRecord } from "../../../etcd-files/index.ts";
import { decryptWith, encryptionOf, Keyring } from "../../objects/keyring.ts";
import type { CheckContext } from "../context.ts";

/** Node lacks secretbox, and ours is slow. Beyond this, only the inventory's samples are tried. */
const SECRETBOX_BYTES_MAX = 16 * MIB;

/** The objects that one key has encrypted. */
export interface KeyUse {
  /** how their values begin */
  readonly prefix: string;
  readonly isKms: boolean;
  /** the key of one of OpenShift's own API servers, which may have the same name as one of kube-apiserver */
  readonly isOpenShift: boolean;
  /** whether the configuration has a key of that name */
  readonly isConfigured: boolean;
  readonly resources: Set<string>;
  /** the resources for which the API server does not use the key, although it is in the file */
  readonly unlisted: Set<string>;
  count: number;
  tried: number;
  failed: number;
}

interface Reader {
  readonly transformer: Transformer;
  readonly readsPlain: boolean;
  readonly kmsPrefixes: readonly string[];
}

export class Trial {
  /** only kube-apiserver's file, where the backup's keyring has every key that was found */
  private readonly keyring: Keyring;
  private readonly readers = new Map<string, Reader | undefined>();
  private secretboxBytes = 0;

  constructor(private readonly context: CheckContext) {
    this.keyring = new Keyring(context.objects.keyring.file);
  }

  /** The resources that have unencrypted objects, but no identity provider, with the number of those objects. */
  withoutIdentity(): { readonly resource: string; readonly count: number }[] {
    return [...this.context.inventory.resources].flatMap(([resource, { samples }]) => {
      const plain = [...samples].filter(([encoding]) => !isEncrypted({ encoding }));
      const count = plain.reduce((sum, [, sample]) => sum + sample.count, 0);
      return count > 0 && this.readerOf(resource)?.readsPlain === false ? { resource, count } : [];
    });
  }

  async keyUses(): Promise<KeyUse[]> {
    const { backup, objects, inventory, task } = this.context;
    const uses = new Map<string, KeyUse>();
    let done = 0;
    for (const record of backup.database.records.latest()) {
      if (record.deleted || !isEncrypted(record)) continue;
      const { resource } = objects.layout.locate(record.key);
      if (resource === "") continue;
      await checkpoint(task, "decoding", done++, inventory.objects);
      const value = this.keyring.file && backup.database.value(record);
      const prefix = (value && objects.keyring.prefixOf(record.encoding, value)) ?? record.encoding;
      const isOpenShift = record.key.startsWith("/openshift.io/");
      const id = `${isOpenShift} ${prefix}`;
      if (!uses.has(id)) uses.set(id, this.newUse(prefix, isOpenShift));
      const use = uses.get(id)!;
      use.count++;
      use.resources.add(resource);
      if (value !== undefined && this.isWithinLimit(record, resource)) this.read(use, resource, record, value);
    }
    return [...uses.values()];
  }

  private newUse(prefix: string, isOpenShift: boolean): KeyUse {
    const isKms = encryptionOf(prefix).provider === "kms";
    const isConfigured = (isOpenShift ? this.context.objects.keyring : this.keyring).has(prefix);
    return {
      prefix,
      isKms,
      isOpenShift,
      isConfigured,
      resources: new Set(),
      unlisted: new Set(),
      count: 0,
      tried: 0,
      failed: 0,
    };
  }

  private isWithinLimit({ key, encoding, valueBytes }: StoredRecord, resource: string): boolean {
    if (!encoding.startsWith("k8s:enc:secretbox:")) return true;
    if ((this.secretboxBytes += valueBytes) <= SECRETBOX_BYTES_MAX) return true;
    const sample = this.context.inventory.resources.get(resource)?.samples.get(encoding);
    return sample?.records.some((one) => one.key === key) === true;
  }

  private read(use: KeyUse, resource: string, { key, encoding }: StoredRecord, value: Buffer): void {
    const { backup, objects } = this.context;
    const reader = use.isOpenShift ? undefined : this.readerOf(resource);
    if (use.isKms) {
      if (reader?.kmsPrefixes.some((one) => one.startsWith(encoding)) === false) use.unlisted.add(resource);
      return;
    }
    if (reader === undefined || decryptWith(reader.transformer, key, encoding, value) === undefined) {
      const fits = !isUnavailable(
        (reader === undefined ? objects.keyring : this.keyring).decrypt(key, encoding, value),
      );
      if (!fits && use.isOpenShift && !backup.keys.hasOpenShiftKeys) return;
      if (!fits) use.failed++;
      else if (reader !== undefined) use.unlisted.add(resource);
    }
    use.tried++;
  }

  /** @returns undefined without a configuration, and for a resource that kube-apiserver does not serve itself */
  private readerOf(name: string): Reader | undefined {
    const { file } = this.keyring;
    if (file === undefined || this.readers.has(name)) return this.readers.get(name);
    const resource = this.context.objects.resource(name);
    if (resource === undefined || resource.origin === "unknown") return void this.readers.set(name, undefined);
    const rules = rulesFor(file.rules, resource);
    const providers = rules.flatMap((rule) => rule.providers);
    const reader = {
      transformer: transformerOf(providers),
      readsPlain: rules.length === 0 || providers.some(({ cipher }) => cipher === "identity"),
      kmsPrefixes: rules.flatMap((rule) => rule.kmsPrefixes),
    };
    this.readers.set(name, reader);
    return reader;
  }
}
