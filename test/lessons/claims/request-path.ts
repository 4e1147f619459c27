/** What the lesson on the path of a request says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { Claims } from "../claims.ts";

const PODS = "kubectl get pods -o name";
const AUDIT = `jq -r '"\\(.responseStatus.code) \\(.user.username)"' /var/log/kubernetes/audit.log`;

export const claims: Claims = {
  "A wrong token": ({ output }) => {
    expect(output).toMatch(/^401\nUnauthorized$/m);
  },
  "No token at all": ({ output }) => {
    expect(output).toMatch(/^403\n.*User "system:anonymous" cannot list resource "secrets"/m);
  },
  "All the way to etcd": async ({ run }) => {
    const { spec } = JSON.parse(await run("m1", "kubectl get pod web -o json"));
    expect(spec.containers[0].resources).toEqual({ limits: { memory: "256Mi" }, requests: { memory: "256Mi" } });
    expect(spec.volumes[0].projected.sources[0]).toHaveProperty("serviceAccountToken");
  },
  "More memory": async ({ output, run }) => {
    expect(output).toMatch(/The Pod "report" is invalid: .*"512Mi".* memory limit of 256Mi/);
    expect(await run("m1", "cat ~/report.yaml")).not.toContain("limits");
  },
  "The administrator tries": async ({ output, run }) => {
    expect(output).toMatch(/\(Forbidden\).*requested: requests.memory=256Mi, used: requests.memory=256Mi.*=400Mi/);
    expect(await run("m1", "kubectl auth can-i '*' '*'")).toBe("yes\n");
  },
  "A webhook does not answer": async ({ output, run }) => {
    expect(output).toMatch(/\(InternalError\).*service "policy" not found/);
    expect(await run("m1", PODS)).toBe("pod/web\n");
  },
  "What is left of it?": async ({ output, run }) => {
    expect(output).toContain("pod/web");
    expect(output).not.toMatch(/report|cache/);
    expect((await run("m1", AUDIT)).split("\n")).toEqual(
      expect.arrayContaining([
        "401 null",
        "403 system:anonymous",
        "201 system:serviceaccount:default:ci",
        "422 system:serviceaccount:default:ci",
        "403 kubernetes-admin",
        "500 kubernetes-admin",
      ]),
    );
  },
};
