import { expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { type JsonMap, listAt, textAt } from "../../server/objects/kube-object.ts";
import { PRINTERS } from "../../server/printing/printers.ts";
import { pullProblem } from "./images.ts";
import { missingReferences } from "./references.ts";
import { runOf } from "./run.ts";
import { stepOf } from "./status.ts";

const shell = (text: string): JsonMap => ({ command: ["sh", "-c", text] });

it("a simulated container runs for the time and exits with the code that its command specifies", () => {
  expect(runOf({ command: ["date"] }, "either")).toEqual({ ms: 1000, exitCode: 0 });
  expect(runOf(shell("sleep 5; sleep 1m; exit 3"), "serve")).toEqual({ ms: 65_000, exitCode: 3 });
  expect(runOf({ command: ["false"] }, "end")).toEqual({ ms: 1000, exitCode: 1 });
  expect(runOf(shell("while true; do date; sleep 5; done"), "end")).toBeUndefined();
});

it("an unknown program keeps running as a server, and a shell without stdin exits", () => {
  expect(
    [{}, { command: ["/app/server"] }, shell("echo up; exec server"), { image: "busybox", stdin: true }].map((one) =>
      runOf(one, "serve"),
    ),
  ).toEqual(Array(4).fill(undefined));
  expect([runOf({}, "end"), runOf({ image: "busybox:1.36" }, "serve")]).toEqual(
    Array(2).fill({ ms: 1000, exitCode: 0 }),
  );
});

it("an image can be pulled unless it clearly does not exist", () => {
  const there = [
    "nginx",
    "nginx:1.27-alpine",
    "redis:7",
    "x",
    "ghcr.io/shop/web:abc123",
    "localhost:5000/ngnix",
    "busybox:stable",
    "mongo",
  ];
  expect(there.filter((one) => pullProblem(one) !== undefined)).toEqual([]);
  expect(
    ["ngnix", "nginxx", "redi", "nginx:1.999", "nginx:lates", "shop/web:nonexistent", "Nginx:a b"].map(
      (one) => pullProblem(one)?.reason,
    ),
  ).toEqual([...Array<string>(6).fill("ErrImagePull"), "InvalidImageName"]);
});

/** Each change in the pod's `kubectl get` output during its first minute, and its warning events. */
async function life(spec: JsonMap): Promise<{ readonly shown: string[]; readonly warnings: string[] }> {
  let pod: KubeObject = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "p", namespace: "n", uid: "u" },
    spec: { restartPolicy: "Always", ...spec },
    status: {},
  };
  const [shown, warnings] = [[] as string[], new Set<string>()];
  for (let now = 0; now <= 60_000; now += 1000) {
    const lacks = await missingReferences(pod, (_, name) =>
      Promise.resolve(
        name === "there" || (name === "late" && now >= 30_000) ? ({ data: {} } as unknown as KubeObject) : undefined,
      ),
    );
    const { status, events } = stepOf(pod, { now, hostIp: "127.0.1.1", podIp: "10.244.0.2", ...lacks });
    pod = { ...pod, status };
    for (const [type, , message] of events) if (type === "Warning") warnings.add(message);
    const restarts = textAt(listAt(pod, "status.containerStatuses")[0], "restartCount");
    const line = `${PRINTERS["pods"]!.slice(1, 3)
      .map((column) => String(column.cell(pod, now)))
      .join(" ")} ${restarts}`;
    if (shown.at(-1)?.endsWith(` ${line}`) !== true) shown.push(`${now / 1000}s ${line}`);
  }
  return { shown, warnings: [...warnings] };
}
const one = (container: JsonMap): JsonMap => ({ containers: [{ name: "c", image: "nginx", ...container }] });

it("restarts a failing container with increasing back-off", async () => {
  expect((await life(one(shell("exit 1")))).shown).toEqual([
    ...[
      "0s 1/1 Running 0",
      "1s 1/1 Running 1",
      "2s 0/1 CrashLoopBackOff 1",
      "12s 1/1 Running 2",
      "13s 0/1 CrashLoopBackOff 2",
    ],
    ...["33s 1/1 Running 3", "34s 0/1 CrashLoopBackOff 3"],
  ]);
  expect((await life({ ...one(shell("exit 1")), restartPolicy: "Never" })).shown).toEqual([
    "0s 1/1 Running 0",
    "1s 0/1 Error 0",
  ]);
});

it("waits for a missing image, environment or volume, and continues when it appears", async () => {
  expect((await life(one({ image: "ngnix" }))).shown).toEqual(["0s 0/1 ErrImagePull 0", "10s 0/1 ImagePullBackOff 0"]);
  expect(await life(one({ envFrom: [{ configMapRef: { name: "late" } }] }))).toEqual({
    shown: ["0s 0/1 CreateContainerConfigError 0", "30s 1/1 Running 0"],
    warnings: ['Error: configmap "late" not found'],
  });
  expect((await life(one({ env: [{ valueFrom: { secretKeyRef: { name: "there", key: "k" } } }] }))).warnings).toEqual([
    "Error: couldn't find key k in Secret n/there",
  ]);
  expect(
    await life({
      ...one({}),
      volumes: [
        { name: "v", secret: { secretName: "late" } },
        { name: "w", configMap: { name: "never", optional: true } },
      ],
    }),
  ).toEqual({
    shown: ["0s 0/1 ContainerCreating 0", "30s 1/1 Running 0"],
    warnings: ['MountVolume.SetUp failed for volume "v" : secret "late" not found'],
  });
});

it("is not ready, or is restarted, when a probe cannot succeed", async () => {
  expect(await life(one({ readinessProbe: { httpGet: { path: "/healthz", port: 80 } } }))).toEqual({
    shown: ["0s 0/1 Running 0"],
    warnings: ["Readiness probe failed: HTTP probe failed with statuscode: 404"],
  });
  expect((await life(one({ livenessProbe: { tcpSocket: { port: 8080 } } }))).shown).toEqual([
    "0s 1/1 Running 0",
    "30s 1/1 Running 1",
    "60s 0/1 CrashLoopBackOff 1",
  ]);
  expect(
    (
      await life(
        one({ livenessProbe: { httpGet: { path: "/", port: "web" } }, ports: [{ name: "web", containerPort: 80 }] }),
      )
    ).shown,
  ).toEqual(["0s 1/1 Running 0"]);
});

it("starts after its init containers have succeeded", async () => {
  const first = (...commands: string[]): JsonMap => ({
    ...one({}),
    initContainers: commands.map((text, at) => ({ name: `i${at}`, image: "busybox", ...shell(text) })),
  });
  expect((await life(first("sleep 5", "true"))).shown).toEqual([
    "0s 0/1 Init:0/2 0",
    "5s 0/1 Init:1/2 0",
    "6s 1/1 Running 0",
  ]);
  expect((await life(first("false"))).shown.slice(0, 2)).toEqual([
    "0s 0/1 Init:0/1 0",
    "2s 0/1 Init:CrashLoopBackOff 0",
  ]);
});

it("a hostNetwork pod follows its node's address, and other pods keep their own", () => {
  const ipOf = (hostNetwork: boolean): string => {
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "p" },
      spec: { ...one({}), hostNetwork },
      status: { podIP: "127.0.9.1" },
    };
    return textAt(
      stepOf(pod, { now: 0, hostIp: "127.0.1.1", podIp: "", hindrance: undefined, unconfigured: new Map() }).status,
      "podIP",
    );
  };
  expect([ipOf(true), ipOf(false)]).toEqual(["127.0.1.1", "127.0.9.1"]);
});
