/** Random releases of the application of `application.ts`, and later writes that use or displace what a release touched. */
import type { Random } from "../../../core/base/platform/random.ts";
import { type Application, deploymentOf, INGRESSES, ingressOf, type Values } from "./application.ts";
import { type Json, type Objects, WEB } from "./twins.ts";

const handlers = (port: number): Json[] => [{ httpGet: { port } }, { tcpSocket: { port } }, { grpc: { port } }];
const VARIABLES = [
  { name: "MODE", value: "plain" },
  { name: "MODE", valueFrom: { secretKeyRef: { name: "login", key: "user" } } },
  { name: "MODE", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
];
const STRATEGIES = [{ type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } }, { type: "Recreate" }];

export const podOf = (deployment: Json): Json => deployment.spec.template.spec;

/** "TYPE/NAME", and "TYPE/NAME KEY" for a key of a Secret */
export function referencesOf(objects: Objects): string[] {
  const pods = Object.entries(objects).flatMap(([id, one]) => (id.startsWith("deployments") ? podOf(one) : []));
  return pods.flatMap(({ containers: [{ env = [], envFrom = [] }], volumes = [] }) => [
    ...envFrom.map((one: Json) => `configmaps/${one.configMapRef.name}`),
    ...env
      .flatMap((one: Json) => one.valueFrom?.secretKeyRef ?? [])
      .map(({ name, key }: Json) => `secrets/${name} ${key}`),
    ...volumes.flatMap((one: Json) => (one.secret ? `secrets/${one.secret.secretName}` : [])),
  ]);
}

/** A later write. It returns false if it does not apply, or is refused. */
type Later = (live: Objects) => Promise<unknown> | false;

export class ReleaseChanges {
  private count = 0;

  /** @param nodePort the first of four that only this application uses */
  constructor(
    private readonly random: Random,
    private readonly application: Application,
    readonly nodePort: number,
  ) {}

  pick<T>(list: readonly T[]): T {
    return list[this.random.below(list.length)]!;
  }

  first(): Values {
    return {
      image: "web:1",
      database: "db.prod",
      secretKeys: ["user"],
      probe: this.pick(handlers(80)),
      strategy: this.pick(STRATEGIES),
      variable: this.pick(VARIABLES),
      volumes: [{ name: "cache", emptyDir: {} }],
      ports: [{ name: "http", port: 80, nodePort: this.nodePort }],
      host: `${this.application.namespace}.example.com`,
    };
  }

  /** Always with a bad image, which the undo must revert whatever else it holds back. */
  bad(good: Values): Values {
    const other = (list: readonly Json[], own: Json): Json =>
      this.pick(list.filter((one) => JSON.stringify(one) !== JSON.stringify(own)));
    const changes: Partial<Values>[] = [
      { database: "db.staging" },
      { secretKeys: ["user", "token"] },
      { probe: this.pick(handlers(81).filter((one) => Object.keys(one)[0] !== Object.keys(good.probe)[0])) },
      { strategy: other(STRATEGIES, good.strategy) },
      { variable: other(VARIABLES, good.variable) },
      {
        volumes: [
          { name: "cache", secret: { secretName: "login" } },
          { name: "scratch", emptyDir: {} },
        ],
      },
      {
        ports: [
          { name: "http", port: 80, nodePort: this.nodePort + 1 },
          { name: "admin", port: 90, nodePort: this.nodePort + 2 },
        ],
      },
      { host: `new.${good.host}` },
    ];
    return Object.assign({ ...good, image: "web:bad" }, ...changes.filter(() => this.random.below(5) < 3));
  }

  /** By title. @param good the values before the mistake */
  later(good: Values): Record<string, Later> {
    const { api } = this.application;
    const name = `other-${++this.count}`;
    const inWeb = (live: Objects, pod: (spec: Json) => object | false) => {
      const spec = live[WEB] !== undefined && pod(podOf(live[WEB]));
      return spec && api.patch(`${WEB}?fieldManager=hotfix`, "strategic", { spec: { template: { spec } } });
    };
    const container = (fields: object) => ({ containers: [{ name: "web", ...fields }] });
    const create = (type: string, object: Json) => api.create(type, object).catch(() => false);
    return {
      "a workload uses the generated ConfigMap": (live) =>
        live[WEB] !== undefined &&
        referencesOf({ [WEB]: live[WEB] })[0]! in live &&
        create("deployments.apps", deploymentOf(name, { image: "x", envFrom: podOf(live[WEB]).containers[0].envFrom })),
      "a workload uses the Secret's first key": (live) => {
        const key = Object.keys(live["secrets/login"]?.data ?? {})[0];
        const env = [{ name: "KEY", valueFrom: { secretKeyRef: { name: "login", key } } }];
        return key !== undefined && create("deployments.apps", deploymentOf(name, { image: "x", env }));
      },
      "unused ConfigMaps are deleted": (live) => {
        const unused = Object.keys(live).filter(
          (id) => id.startsWith("configmaps/") && !referencesOf(live).includes(id),
        );
        return unused.length > 0 && Promise.all(unused.map((id) => api.delete(id)));
      },
      "a hotfix of the probe": (live) =>
        inWeb(live, ({ containers: [{ readinessProbe }] }) => {
          const handler = ["httpGet", "tcpSocket", "grpc"].find((one) => one in readinessProbe)!;
          return container({ readinessProbe: { [handler]: { port: 8000 + this.count } } });
        }),
      "a hotfix of the variable": (live) =>
        inWeb(live, ({ containers: [{ env }] }) => {
          const valueFrom = env[0].valueFrom?.fieldRef && { fieldRef: { fieldPath: "metadata.uid" } };
          const value = env[0].value && name;
          return (valueFrom ?? value) !== undefined && container({ env: [{ name: "MODE", value, valueFrom }] });
        }),
      "a hotfix of the strategy": (live) =>
        live[WEB]?.spec.strategy.type === "RollingUpdate" &&
        api.patch(`${WEB}?fieldManager=hotfix`, "merge", {
          spec: { strategy: { rollingUpdate: { maxSurge: 2 + this.count } } },
        }),
      "the last volume is mounted": (live) =>
        inWeb(live, ({ volumes }) => container({ volumeMounts: [{ name: volumes.at(-1).name, mountPath: "/data" }] })),
      "a Service takes the node port": () =>
        create("services", {
          metadata: { name },
          spec: { type: "NodePort", ports: [{ port: 80, nodePort: this.nodePort }] },
        }),
      "an Ingress takes the host": (live) => {
        const isFree = !Object.values(live).some((one) => one.spec?.rules?.[0].host === good.host);
        const rules = [
          {
            host: good.host,
            http: { paths: [{ path: "/", pathType: "Prefix", backend: { service: { name, port: { number: 80 } } } }] },
          },
        ];
        return isFree && create(INGRESSES, { metadata: { name }, spec: { rules } });
      },
      "an Ingress uses the Service's last port": (live) =>
        live["services/web"] !== undefined &&
        create(INGRESSES, ingressOf(name, `${name}.${good.host}`, live["services/web"].spec.ports.at(-1).port)),
    };
  }
}
