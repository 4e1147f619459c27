/** Finds the API server's EncryptionConfiguration in the copy. The rule `encryption-keys` then tries its keys. */
import { BackupError, isEncrypted, type Task } from "../../etcd-files/index.ts";
import { ENCRYPTION_CONFIG } from "../advice.ts";
import type { Backup } from "../backup.ts";
import { refusalsOf } from "../check/encryption/refusals.ts";
import { readKeyFile } from "../objects/keyring.ts";
import { BREAKS } from "./consequences.ts";
import type { PkiContext } from "./context.ts";
import type { PkiCopy, SavedFile } from "./copy.ts";
import { type FileCheck, unusable } from "./file-check.ts";
import { Layout } from "./layout.ts";

const FLAG = "encryption-provider-config";

/** Call it before the rules run. */
export async function useSavedEncryptionConfig(backup: Backup, copy: PkiCopy, task: Task): Promise<void> {
  // The objects that name the file can be encrypted too, so the second round may find a better file.
  for (let round = 0; round < 2; round++) {
    const file = savedConfig(backup, copy, await Layout.read(backup, task));
    if (file?.text === undefined || file.text === backup.objects.keyring.config || problemOf(file.text)) return;
    backup.setEncryptionConfig(file.text);
  }
}

/** People also put the file beside the saved pki, under any name. @returns undefined if the cluster needs none */
function savedConfig(backup: Backup, copy: PkiCopy, layout: Layout): SavedFile | undefined {
  const named = layout.filesOf(FLAG).map((name) => copy.file(name));
  if (named.length === 0 && !hasEncryptedObjects(backup)) return undefined;
  return (
    named.find(({ text, problem }) => (text ?? problem) !== undefined) ??
    copy.filesWith("EncryptionConfig").find(({ text }) => text !== undefined && !problemOf(text)) ??
    named[0] ?? { name: "EncryptionConfiguration" }
  );
}

function hasEncryptedObjects({ objects }: Backup): boolean {
  return objects.storedResources.some((resource) => objects.list(resource).some(({ record }) => isEncrypted(record)));
}

function problemOf(text: string): string | undefined {
  try {
    return void readKeyFile(text);
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    return error.message.replace("the encryption configuration ", "");
  }
}

export function encryptionConfig(context: PkiContext, isGiven: boolean): FileCheck[] {
  const { backup, copy, layout, decryption } = context;
  const saved = savedConfig(backup, copy, layout);
  if (saved === undefined) return [];
  const isUsed = hasEncryptedObjects(backup);
  const breaks = isUsed ? BREAKS.encryption : BREAKS.namedFile;
  if (!isGiven) {
    const problem = saved.text === undefined ? saved.problem : problemOf(saved.text);
    if (saved.text === undefined || problem !== undefined) return [unusable(saved, breaks, problem)];
  }
  const name = isGiven
    ? backup.worded({ ...ENCRYPTION_CONFIG, ui: "The loaded encryption configuration" })
    : saved.name;
  const { status, message = "" } = decryption ?? {};
  if (status === "error") {
    const isRefused = refusalsOf(backup.objects.keyring.file!).some(({ since }) => since === undefined);
    return [
      {
        name,
        result: isRefused || !isUsed ? "invalid" : "foreign",
        detail: isRefused ? "is refused by the API server" : "does not let the API server read every object",
        breaks,
        fix: backup.worded({
          cli: "Follow the finding encryption-keys.",
          ui: "Follow the finding about the encryption keys.",
        }),
      },
    ];
  }
  if (!isUsed) {
    const detail = "is valid, but no object is encrypted with it";
    return [{ name, result: "not-checked", detail, needs: "an encrypted object in the snapshot" }];
  }
  if (status !== "not-checked") return [{ name, result: "belongs", detail: "decrypts the snapshot's objects" }];
  const needs = message.replace(/^.*?needs |\.$/g, "");
  return [{ name, result: "not-checked", detail: "is valid, but not all of its keys could be tried", needs }];
}
