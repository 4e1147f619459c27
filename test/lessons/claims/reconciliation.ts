/** What the lesson on reconciliation says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { Claims } from "../claims.ts";

const SIGN = "kubectl get sign door -o jsonpath='{.spec.text}/{.status.shown}'";
const CONFIGMAP = "kubectl get configmap door -o jsonpath='{.data.text}' --ignore-not-found";

export const claims: Claims = {
  "A kind without a controller": async ({ run }) => {
    expect([await run("m1", SIGN), await run("m1", CONFIGMAP)]).toEqual(["Open/", ""]);
  },
  "Reconcile by hand": async ({ run }) => {
    expect([await run("m1", SIGN), await run("m1", CONFIGMAP)]).toEqual(["Open/", "Open"]);
  },
  "Report the status": async ({ run }) => {
    expect([await run("m1", SIGN), await run("m1", CONFIGMAP)]).toEqual(["Open/Open", ""]);
  },
  "Hand over to a script": ({ output }) => {
    const lines = output.trim().split("\n");
    const numberOf = (text: string): number => lines.findIndex((line) => line.includes(text)) + 1;
    expect(lines).toHaveLength(10);
    expect(["read event", "desired=", "actual=", "if [", "  fi", "=status"].map(numberOf)).toEqual([2, 3, 4, 5, 8, 9]);
    expect(output).not.toContain("$event");
  },
  "Start late": async ({ run }) => {
    expect([await run("m1", SIGN), await run("m1", CONFIGMAP)]).toEqual(["Closed/Closed", "Closed"]);
  },
  "Fight the controller": async ({ run }) => {
    expect([await run("m1", SIGN), await run("m1", CONFIGMAP)]).toEqual(["Closed/Closed", "Closed"]);
  },
  "A built-in controller": async ({ run }) => {
    expect(await run("m1", "kubectl get pods -l app=web -o name | wc -l")).toBe("2\n");
    expect(await run("m1", "kubectl get pods -l '!app' -o jsonpath='{..phase}'")).toBe("Running");
  },
};
