/** A procedure as the fix of a finding. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import type { Platform } from "../../contract/diagnosis/platforms.ts";
import { proceduresFor } from "./catalog.ts";
import { RENEW_ALL } from "./platforms/kubeadm.ts";

/** For bash, it is the same command. */
const onOneLine = (command: string): string =>
  command
    .replace(/ \\\n */g, " ")
    .replace(/(?<=&&|\||; do|\{)\n */g, " ")
    .replace(/\n */g, "; ");

/** `fix` has the same steps as one paragraph, in which only the commands are in backquotes. */
export function asFix(steps: readonly FixStep[]): { fix: string; steps: readonly FixStep[] } {
  const fix = steps.map(({ text, command }) => text.replaceAll("`", "") + (command && ` \`${onOneLine(command)}\``));
  return { fix: fix.join(" "), steps };
}

export function renewalFix(platform: Platform | undefined): string {
  const steps = proceduresFor({ platform }).renewCertificates({ platform });
  // Restarting static pods takes more commands than fit in a paragraph.
  const { fix } = asFix(steps.map((one, at) => (platform === "kubeadm" && at > 0 ? { ...one, command: "" } : one)));
  return platform === undefined ? `${fix} With kubeadm, for all but the CAs: ${RENEW_ALL}` : fix;
}
