/** Brings a namespace back through the API server, without a rollback of etcd. */
import { applyCommand } from "../../backup/index.ts";
import { code } from "../../../base/text/markdown.ts";
import { backupName } from "./backup-file.ts";
import { continued, localPath, on, quote, WORKSTATION_DIRECTORY } from "./shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, type Step, WORKSTATION } from "./step.ts";

const EXPORTED = `${WORKSTATION_DIRECTORY}/namespace.yaml`;
const ENCRYPTION_CONFIG = `${WORKSTATION_DIRECTORY}/encryption-config.yaml`;

function extract({ profile, backup, namespace }: ProcedureInput): string {
  const prefix = profile.controlPlane?.prefix ?? "/registry";
  const isKnownPrefix = prefix === "/registry" || profile.distribution === "openshift";
  return continued(
    `quorum-lab backup extract ${localPath(backupName(backup.file))} ${namespace.startsWith("-") ? "--namespace=" : "-n "}${quote(namespace)}`,
    isKnownPrefix ? "" : `--prefix=${quote(prefix)}`,
    backup.encrypted ? `--encryption-config ${ENCRYPTION_CONFIG}` : "",
    `> ${EXPORTED}`,
  );
}

export function deletedNamespace(input: ProcedureInput): Step[] {
  const { encrypted } = input.backup;
  const name = `${input.namespace.startsWith("-") ? "-- " : ""}${quote(input.namespace)}`;
  const phase = `kubectl get namespace --ignore-not-found -o 'jsonpath={.status.phase}' ${name}`;
  return [
    {
      id: "extract",
      title: "Export the namespace from the backup",
      why:
        "The file includes the namespace's Secrets." +
        (encrypted
          ? ` Objects are encrypted at rest, so first copy the API server's EncryptionConfiguration to ${code(ENCRYPTION_CONFIG)}. What a KMS provider encrypted cannot be exported.`
          : ""),
      actions: [
        on(WORKSTATION, `mkdir -p ${WORKSTATION_DIRECTORY}`, `chmod 700 ${WORKSTATION_DIRECTORY}`, extract(input)),
      ],
      verify: {
        expect:
          "The kinds that you expect are counted. **Read the notes at the top of the file, and review the objects.** " +
          "Remove what must not run again. Keep the comments, which a later step reads. " +
          "The backup has no volume data.",
        actions: [on(WORKSTATION, `[ -s ${EXPORTED} ]`, `grep '^kind:' ${EXPORTED} | sort | uniq -c`)],
      },
      backOut: { text: "Remove the file.", actions: [on(WORKSTATION, `rm -f ${EXPORTED}`)] },
    },
    {
      id: "check-cluster",
      title: "Check the cluster",
      why: "Make sure that kubectl uses the right cluster, and that whatever deleted the namespace, such as a GitOps controller, will not do it again.",
      actions: [on(WORKSTATION, "kubectl config current-context")],
      verify: {
        expect: "The deletion has finished: nothing can be created in a namespace that is `Terminating`.",
        actions: [on(WORKSTATION, `phase=$(${phase})`, `[ "$phase" != Terminating ]`)],
      },
      backOut: NOTHING_TO_UNDO,
    },
    {
      id: "apply",
      title: "Apply the objects",
      why:
        "This runs the commands in the file's `#run` comments. " +
        "The rest of the cluster is not rolled back: a CustomResourceDefinition or a volume is created only if the cluster lacks it. " +
        "The commands also restore the record of earlier applies, so that your next apply and Helm's next upgrade work as before.",
      actions: [on(WORKSTATION, applyCommand(EXPORTED))],
      verify: {
        expect: "Every object is listed. They have new UIDs, and the notes name the addresses that change.",
        actions: [on(WORKSTATION, `kubectl get -f ${EXPORTED} -o name`)],
      },
      backOut: {
        text: "Delete the namespace again, which also deletes its claims.",
        actions: [on(WORKSTATION, `kubectl delete namespace --ignore-not-found ${name}`)],
      },
    },
    {
      id: "remove-export",
      title: "Remove the exported file",
      why: `It has the Secrets in plain text.${encrypted ? " The copy of the encryption keys goes too." : ""}`,
      actions: [on(WORKSTATION, `rm -f ${EXPORTED}${encrypted ? ` ${ENCRYPTION_CONFIG}` : ""}`)],
      verify: { expect: "The file is gone.", actions: [on(WORKSTATION, `[ ! -e ${EXPORTED} ]`)] },
      backOut: { text: "Export it again.", actions: [] },
    },
  ];
}
