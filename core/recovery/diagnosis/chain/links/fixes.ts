/** The steps that many findings share. test/incidents/diagnosed.ts pastes them into real hosts. */
import { posix } from "node:path";
import { quote } from "../../../../base/text/shell-quote.ts";
import type { Evidence, FixStep } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { type Component, titleOf } from "../model/component.ts";

const NOW = "$(date +%s)";

/** Not beside the file: the kubelet would run a copy of a manifest. */
export const asideOf = (file: string): string => `${quote(`/root/${posix.basename(file)}`)}.${NOW}`;

const copyOf = (file: string): string => `cp -a ${quote(file)} ${asideOf(file)}`;

/** @param change an instruction that completes "Copy the file, and then ..." */
export const edit = ({ file }: Evidence, change: string): FixStep =>
  step(`Copy ${file}, and then ${change}`, copyOf(file));

/** After a change to a file that is not the component's manifest. */
export function restart(...components: readonly Component[]): FixStep[] {
  const units = components.flatMap(({ unit }) => unit?.name ?? []);
  const pods = components.filter(({ unit }) => unit === undefined).map(({ name }) => name);
  const stop = `crictl ps -q --name '^(${pods.join("|")})$' | xargs -r crictl stop`;
  const commands = [
    ...(pods.length > 0 ? [stop, "systemctl restart kubelet"] : []),
    ...(units.length > 0 ? [`systemctl daemon-reload && systemctl restart ${units.join(" ")}`] : []),
  ];
  const names = new Intl.ListFormat("en").format(components.map(({ name }) => titleOf(name)));
  const delay =
    pods.length > 0
      ? " Also restart the kubelet, which otherwise waits for up to five minutes before it starts a container that has failed."
      : "";
  return components.length === 0 ? [] : [step(`Restart ${names}.${delay}`, commands.join("\n"))];
}

/** The kubelet applies a changed manifest by itself. */
export function editAndApply(component: Component, line: Evidence, change: string): FixStep[] {
  return line.file === component.manifest?.file
    ? [edit(line, `${change} The kubelet then starts the pod again, which can take a minute.`)]
    : [edit(line, change), ...restart(component)];
}

export const examineOther = (host: string): FixStep =>
  step(`Run \`sudo quorum-lab diagnose\` on ${host}. If a host does not answer, check its power and its network.`);

export const restartOf = (...owners: (Component | undefined)[]): FixStep[] =>
  restart(...new Set(owners.filter((one) => one !== undefined)));
