/** What holds for the report of every sample: it quotes a last fatal line, and moves the user forward. */
import { describe, expect, it } from "vitest";
import type { DiagnosisReport, FixStep } from "../../contract/diagnosis/report.ts";
import { PLATFORMS } from "../../contract/diagnosis/platforms.ts";
import { diagnose } from "./diagnose.ts";
import { lackedCommands } from "./testing/commands.ts";
import { at, ready, reportOf, sample, sampleNames, start, zap } from "./testing/logs.ts";
import { diagnosisText } from "./text.ts";

const REASON = "the flux capacitor is missing";
/** after the lines of every sample */
const LATER = 20 * 365 * 86_400;
const KLOG = "0305 10:00:00.000000       1 main.go:1]";
const FATAL_LINES = [
  zap(LATER, REASON, { level: "fatal", caller: "shop/main.go:1" }),
  zap(LATER, REASON, { level: "panic" }),
  `${at(LATER)}\tFATAL\tshop/main.go:1\t${REASON}`,
  `2046-03-05 10:00:00.000000 C | shop: ${REASON}`,
  `F${KLOG} ${REASON}`,
  `E${KLOG} "command failed" err="${REASON}"`,
  `time="${at(LATER)}" level=fatal msg="${REASON}"`,
  `FATA[0000] ${REASON}`,
  `panic: ${REASON}\n\ngoroutine 1 [running]:\nmain.main()`,
  `fatal error: ${REASON}`,
  `Error: ${REASON}`,
  `error: ${REASON}`,
  `2046/03/05 10:00:00 [FATAL] ${REASON}`,
  `Mar  5 10:00:00 cp9 shop[7]: ${REASON}\nMar  5 10:00:00 cp9 systemd[1]: shop.service: Failed with result 'exit-code'.`,
];

const INPUTS: readonly (readonly [string, string])[] = [
  ...sampleNames().map((name) => [name, sample(name)] as const),
  ["a healthy member", [start(0), ready(1)].join("\n")],
  ["a member that starts", start(0)],
  ["other text", "hello"],
];

/** How a line of each program looks, and the commands that would fetch such lines again. */
const LOGS: readonly (readonly [RegExp, RegExp])[] = [
  [
    / etcd\[\d|^(?!.*(?:k3s|rke2)\[).*"caller":"(?:etcdserver|embed)/m,
    /-u etcd\b|_etcd-\*|logs etcd\b|--name .\^etcd.\) 2/,
  ],
  [/ kubelet\[\d/, /journalctl -u kubelet|logs\/kubelet\.log|logs (?:--tail \d+ )?kubelet/],
  [/ kube-apiserver\[\d/, /kube-system_kube-|kube-apiserver[._ ]/],
  [/ k3s\[\d/, /journalctl -u k3s/],
  [/ rke2\[\d/, /journalctl -u rke2/],
];

const stepsOf = ({ causes, next, notes }: DiagnosisReport): FixStep[] => [
  ...causes.flatMap(({ fix }) => fix),
  ...(next === undefined ? [] : [next]),
  ...notes.map((text) => ({ text, command: "" })),
];

describe.each(INPUTS)("%s", (_, text) => {
  it("has any last fatal line quoted, and no all-clear above it", async () => {
    for (const line of FATAL_LINES) {
      const report = await reportOf(text.trimEnd(), "", line);
      expect(diagnosisText(report), line).toContain(REASON);
      expect(report.verdict, line).not.toMatch(/No cause found|no known failure|is healthy\.$/);
    }
  });

  it("marks a cause as harmless exactly if it says that it damages no data", async () => {
    const { causes } = await reportOf(text);
    expect(causes.map(({ harmless }) => harmless === true)).toEqual(
      causes.map(({ risk }) => risk.includes("does not damage stored data")),
    );
  });

  it("gets a cause or a next step on every platform, without its own log or a command that the platform lacks", async () => {
    for (const platform of [undefined, ...PLATFORMS]) {
      const report = await diagnose([{ name: "log", text }], { platform });
      expect(report.causes.length > 0 || report.next !== undefined).toBe(true);
      expect(lackedCommands(stepsOf(report), report.platform?.id), platform).toEqual([]);
      expect(diagnosisText(report), platform).not.toMatch(/does not (?:show|say) why/);
      for (const [written, fetched] of LOGS)
        if (written.test(text)) expect(report.next?.command ?? "", platform).not.toMatch(fetched);
    }
  });
});

it("the check of commands refuses those of another platform", () => {
  const steps = [
    { text: "", command: "journalctl -u etcd" },
    { text: "Run `etcdctl alarm list`.", command: "" },
  ];
  expect([lackedCommands(steps, "talos").length, lackedCommands(steps, "systemd").length]).toEqual([2, 0]);
});
