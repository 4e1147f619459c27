/** Finds the keys for a backup's objects: those that the user gave, and those inside the backup or its archive. */
import { at, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { type BackupDatabase, BackupError, type BackupInput, type ClusterKeys } from "../../etcd-files/index.ts";
import { type KeyFile, Keyring, readKeyFile } from "../objects/keyring.ts";
import { ObjectStore } from "../objects/object-store.ts";
import { type Bootstrap, openBootstrap } from "./bootstrap.ts";

/**
 * These encrypt Routes and OAuth tokens with their own keys, which are in Secrets of the cluster (openshift/library-go,
 * pkg/operator/encryption/encryptionconfig/secret.go).
 */
const OPENSHIFT_SERVERS = ["openshift-apiserver", "openshift-oauth-apiserver"];
const OPENSHIFT_SECRET = "/kubernetes.io/secrets/openshift-config-managed/encryption-config-";

export interface GivenKeys {
  readonly file: KeyFile | undefined;
  readonly token: string | undefined;
}

export interface BackupKeys {
  readonly given: GivenKeys;
  readonly bootstrap: Bootstrap;
  /** kube-apiserver's configuration, from the bootstrap data of K3s or RKE2, or from OpenShift's archive */
  readonly included: KeyFile | undefined;
  /** whether the configurations of all of OpenShift's own API servers were found */
  readonly hasOpenShiftKeys: boolean;
  /** why keys inside the backup cannot be used, a sentence each */
  readonly problems: readonly string[];
  /** decrypts with all of these keys */
  readonly objects: ObjectStore;
}

export function findKeys(
  input: BackupInput,
  database: BackupDatabase,
  layout: ClusterKeys,
  given: GivenKeys,
): BackupKeys {
  const problems: string[] = [];
  const read = (place: string, text: string | undefined): KeyFile | undefined => {
    try {
      return text === undefined ? undefined : readKeyFile(text);
    } catch (error) {
      if (!(error instanceof BackupError)) throw error;
      return void problems.push(`In ${place}, ${error.message}.`);
    }
  };
  const bootstrap = openBootstrap(database, given.token);
  const included =
    read("the bootstrap data", bootstrap.encryptionConfig) ??
    read("static_kuberesources", input.staticResources?.encryptionConfig);
  const main = given.file ?? included;
  const spare = included === undefined || included === main ? [] : [included];
  const first = new ObjectStore(database, layout, new Keyring(main, spare));
  const others = layout.prefixes.includes("/openshift.io")
    ? OPENSHIFT_SERVERS.flatMap((server) => read(`the Secret of ${server}`, openShiftConfig(first, server)) ?? [])
    : [];
  const objects =
    others.length === 0 ? first : new ObjectStore(database, layout, new Keyring(main, [...spare, ...others]));
  return {
    given,
    bootstrap,
    included,
    hasOpenShiftKeys: others.length === OPENSHIFT_SERVERS.length,
    problems,
    objects,
  };
}

function openShiftConfig(objects: ObjectStore, server: string): string | undefined {
  const entry = objects.entry(OPENSHIFT_SECRET + server);
  const secret = entry && objects.readStored(entry.record).object;
  return Buffer.from(textAt(at(secret, "data"), "encryption-config"), "base64").toString() || undefined;
}

/** Why the keys inside the backup are not used, a sentence each. */
export function keyWarnings({ bootstrap, problems }: BackupKeys, name: string): readonly string[] {
  if (bootstrap.token !== "wrong" && bootstrap.token !== "undecryptable") return problems;
  const unused = bootstrap.exists
    ? `The token does not decrypt the bootstrap data of ${name}, which has the encryption keys.`
    : `The token is not used, because ${name} has no bootstrap data of K3s or RKE2.`;
  return [unused, ...problems];
}
