/** What the lesson on lists and watches says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { Claims } from "../claims.ts";

const REPLICAS = "kubectl get deployments,replicasets -l app=web -o jsonpath='{..spec.replicas}'";
const PODS = "kubectl get pods -o name | wc -l";

const numberAfter = (words: string, text: string): number => Number(new RegExp(`${words} (\\d+)`).exec(text)![1]);

export const claims: Claims = {
  "Start with a list": ({ text, why, output }) => {
    expect(output).toContain(`tea costs 2, version ${numberAfter("at version", text)}`);
    expect(numberAfter("list has version", why)).toBe(numberAfter("list has version", output));
    expect(numberAfter("list has version", why)).toBeGreaterThan(numberAfter("at version", text));
  },
  "Watch from there": async ({ why, output, run }) => {
    expect(output).toMatch(/^\s*MODIFIED coffee costs 4, /);
    expect(await run("m1", "~/list.sh")).toContain(`tea costs 3, version ${numberAfter("now at version", why)}`);
  },
  "Lose the connection": ({ why, output }) => {
    expect(output.match(/costs \d/g)).toEqual(["costs 5", "costs 6"]);
    expect(output).toContain(`costs 6, version ${numberAfter("is now", why)}`);
  },
  "Come back too late": ({ text, output }) => {
    expect(output).toMatch(new RegExp(`^ERROR 410 too old resource version: ${numberAfter("Resume from", text)} `));
    expect(output).not.toContain("DELETED");
  },
  "List again": ({ why, output }) => {
    expect(output).not.toContain("tea");
    expect(numberAfter("watch from", why)).toBe(numberAfter("list has version", output));
  },
  "A controller with an old cache": async ({ state, run }) => {
    expect(await run("m1", REPLICAS)).toBe("2 1");
    expect(state.controlPlane?.step.held).toContainEqual(
      expect.objectContaining({ type: "MODIFIED", object: { kind: "Deployment", namespace: "default", name: "web" } }),
    );
  },
  "Deliver the event": async ({ run }) => {
    expect(await run("m1", REPLICAS)).toBe("2 2");
    expect(await run("m1", PODS)).toBe("1\n");
    expect(await run("m1", "step controllers list")).toMatch(/ReplicaSet/i);
  },
};
