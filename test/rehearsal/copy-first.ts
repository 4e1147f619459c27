/** Finds a step that can lose data before the data was copied and the copy was checked. It reads only the commands and the text. */
import type { FixStep } from "../../core/contract/diagnosis/report.ts";

const DESTROYS =
  /\b(rm|rmdir|mv|mkfs|dd|truncate|shred|sed -i|reset|wipe|erase|delete|remove|discard|replace|leave|restore|bootstrap|compact|restart|reboot|stop|kill|pkill|killall|disable|rollout|scale|drain|recreate|helm (upgrade|rollback|uninstall)|compose (up|down)|up -d|rke up|force-new-cluster)\b/i;

/** A copy counts only if a check of that copy follows in the same step. */
const COPY_COMMAND =
  /(?:\bcp |\btar -c|\betcd snapshot |\bsnapshot save )[^]*?"\$(copy|copies)[^]*?quorum-lab (?:salvage|backup check --json) "\$\1"/;
const COPY_TEXT = /copy the data directory, check the copy with `quorum-lab backup check`/;

/** What has one of those words, but changes no member. */
const HARMLESS: readonly RegExp[] = [
  // A warning, and what a guard prints.
  /\bDo not .*?\.( |$)/g,
  /'STOP: [^']*'/g,
  /https:\/\/\S+/g,
  // The name of a host's role.
  /\bto restore on\b/g,
  // An earlier event, the end of the steps, and what only later steps do.
  /\b(After a|A) restore or\b|\bAfter a restore,/g,
  /\bstop here\b/g,
  /\bThe next steps replace\b/g,
  /\b[Ll]eave (the|that) member [^.]*as it is|\bdo not replace it\b/g,
  // A client of etcd, and a setting.
  /\brestart Patroni\b|\breplace any other value\b/g,
  // On the operator's computer: a copy that failed, and the snapshot of an earlier attempt.
  /rm -rf "\$\{copies:\?\}\/\$node"/g,
  /if \[ -e (\S+\.db) \]; then mv \1 \1\.old-/g,
];

/** @returns the first word that comes too early, or undefined if there is none */
export function tooEarly(steps: readonly FixStep[]): string | undefined {
  for (const { text, command } of steps)
    for (const [part, copy] of [
      [text, COPY_TEXT],
      [command, COPY_COMMAND],
    ] as const) {
      const rest = HARMLESS.reduce((left, harmless) => left.replace(harmless, ""), part);
      const copied = copy.exec(rest);
      const found = DESTROYS.exec(copied === null ? rest : rest.slice(0, copied.index + copied[0].length));
      if (found !== null) return found[0];
      if (copied !== null) return undefined;
    }
  return undefined;
}
