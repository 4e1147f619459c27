/** keepalived, and the virtual IP that it moves. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { addressOf, works } from "../model/answers.ts";
import { type ExaminedHost, isInUse } from "../model/examined-host.ts";
import { placeOf, wholeWord } from "../model/host-facts.ts";
import type { Kubeconfig } from "../model/kubeconfig.ts";
import { journalOf, type LogLine, quoted, recent } from "../model/log-lines.ts";
import { reportFailure, startProblem } from "./failure.ts";
import { blockedVrrp } from "./firewall.ts";
import { editAndApply, restart } from "./fixes.ts";

/** The owner advertises every second, and keepalived logs each advertisement that it refuses. */
const ADVERTISED_MS = 6000;
const REFUSALS: readonly (readonly [logged: RegExp, setting: RegExp])[] = [
  [/\bauth|passwd|password/i, /auth_(?:type|pass)|authentication/],
  [/VRID|virtual_router_id/, /virtual_router_id/],
  [/advertisement interval|advert_int/, /advert_int/],
  [/ip address associated|VIP associated|ip number count/, /virtual_ipaddress/],
];

export const lastStateOf = (log: readonly LogLine[]): LogLine | undefined =>
  log.findLast(({ text }) => /Entering (?:MASTER|BACKUP|FAULT) STATE/.test(text));

export function checkKeepalived(host: ExaminedHost, kubeconfig: Kubeconfig | undefined): void {
  const { facts } = host;
  const keepalived = host.get("keepalived");
  const config = keepalived?.files.filter(({ file }) => file.endsWith("keepalived.conf")) ?? [];
  if (keepalived === undefined || config.length === 0) return;
  const address = kubeconfig && addressOf(kubeconfig.server).host;
  const isEndpoint = address !== undefined && facts.linesWith(config, wholeWord(address)).length > 0;
  if (keepalived.unit !== undefined && !isInUse(keepalived.unit) && !isEndpoint) return;
  const report = (summary: string, line: Evidence, change: string, ...seen: Evidence[]): void =>
    host.report({
      link: "endpoint",
      id: "virtual-ip-fails",
      summary,
      place: placeOf(line),
      evidence: [line, ...seen],
      fix: editAndApply(keepalived, line, change),
    });
  const devices = facts.columns("interfaces").map(([, name = ""]) => name.replace(/[@:].*/, ""));
  const wrong = facts.linesWith(config, /^\s*interface\s/).find(({ text }) => !devices.includes(text.split(/\s+/)[1]!));
  if (wrong !== undefined && devices.length > 0)
    return report(
      `keepalived is set up for the ${wrong.text.replace(/\s+/, " ")}, which this host does not have.`,
      wrong,
      "name the interface of the cluster's network.",
      { file: "ip link", text: devices.slice(0, 8).join(", ") },
    );
  if (keepalived.state === "failing")
    return startProblem(host, keepalived) ? undefined : reportFailure(host, keepalived);
  const blocked = blockedVrrp(facts);
  if (blocked !== undefined) return host.report({ link: "endpoint", ...blocked });
  const journal = keepalived.unit === undefined ? keepalived.log : journalOf(facts, "keepalived");
  const run = journal.slice(
    Math.max(
      0,
      journal.findLastIndex(({ text }) => text.startsWith("Starting Keepalived")),
    ),
  );
  const result = run.findLast(({ text }) =>
    /VRRP_Script\(.*\) (?:failed|timed_out|succeeded)|Disabling track script/.test(text),
  );
  const [script] = facts.linesWith(config, /^\s*script\s/);
  // Such a script is meant to fail while what it checks is down.
  const isExplained = host.findings.some(({ isElsewhere }) => !isElsewhere);
  if (result !== undefined && !result.text.includes("succeeded") && script !== undefined && !isExplained)
    return report(
      "keepalived's check script fails, so this host does not take the virtual IP.",
      script,
      "correct the script. Run it by hand to see why it fails.",
      quoted(facts, result),
    );
  const refusal = recent(facts, run, ADVERTISED_MS).findLast(
    ({ text }) =>
      /received|mismatch|bogus|not present|invalid/i.test(text) && REFUSALS.some(([logged]) => logged.test(text)),
  );
  if (refusal !== undefined) {
    const [line = facts.about(config[0]!.file, "It differs from that of another host.")] = facts.linesWith(
      config,
      REFUSALS.find(([logged]) => logged.test(refusal.text))![1],
    );
    return report(
      "keepalived refuses another host's advertisements, so both hosts can have the virtual IP.",
      line,
      "make that setting the same on every host.",
      quoted(facts, refusal),
    );
  }
  const state = lastStateOf(run);
  // The address moves a moment after the line is logged.
  const isSettled =
    isEndpoint &&
    state !== undefined &&
    facts.now - state.time > ADVERTISED_MS &&
    facts.linesWith(config, /vrrp_instance/).length === 1;
  const device = facts.addresses.get(address ?? "");
  if (isSettled && state.text.includes("MASTER") === (device === undefined))
    return host.report({
      link: "endpoint",
      id: "virtual-ip-fails",
      summary:
        device === undefined
          ? `keepalived owns the virtual IP ${address}, but this host does not have that address.`
          : `This host has the virtual IP ${address}, although its keepalived does not own that address.`,
      place: `the address ${address}`,
      evidence: [quoted(facts, state), { file: "ip address", text: [...facts.addresses.keys()].join(", ") }],
      fix: [
        step("Find out what else changes the host's addresses. At its start, keepalived corrects them."),
        ...restart(keepalived),
      ],
    });
  const [list] = facts.linesWith(config, /virtual_ipaddress/);
  if (
    list !== undefined &&
    !isEndpoint &&
    /^[\d.]+$/.test(address ?? "") &&
    !facts.isOwnAddress(address!) &&
    kubeconfig!.answer !== undefined &&
    !works(kubeconfig!.answer) &&
    kubeconfig!.answer.failure === "connection"
  )
    report(
      `keepalived does not have ${address!}, which is the address that clients use.`,
      list,
      `make ${address!} its virtual IP.`,
      kubeconfig!.lineOf("server"),
      kubeconfig!.answer.evidence,
    );
}
