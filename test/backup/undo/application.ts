/** An application that a team releases with the real Helm 3, Helm 4 or `kubectl apply -k`. */
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { quote } from "../../../core/base/text/shell-quote.ts";
import type { UndoCluster } from "./cluster.ts";
import { type Json, type Objects, Twin } from "./twins.ts";

const { PEER_HELM3, PEER_KUBE_TOOLS } = process.env;
export const hasHelm = PEER_HELM3 !== undefined && PEER_KUBE_TOOLS !== undefined;
export const needsHelm = "PEER_HELM3 and PEER_KUBE_TOOLS";

export const TOOLS = ["Helm 4", "apply -k", "Helm 3", "apply -k --server-side"] as const;
export type Tool = (typeof TOOLS)[number];

export const INGRESSES = "ingresses.networking.k8s.io";
const TYPES = ["configmaps", "secrets", "deployments.apps", "services", INGRESSES];

/** What the team sets in its repository. */
export interface Values {
  image: string;
  /** The name of the generated ConfigMap depends on it. */
  database: string;
  secretKeys: string[];
  probe: Json;
  strategy: Json;
  variable: Json;
  volumes: Json[];
  ports: Json[];
  host: string;
}

export const deploymentOf = (name: string, container: object, pod = {}, spec = {}): Json => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name },
  spec: {
    ...spec,
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, ...container }], ...pod } },
  },
});

export const ingressOf = (name: string, host: string, number: number): Json => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "Ingress",
  metadata: { name },
  spec: {
    rules: [
      {
        host,
        http: { paths: [{ path: "/", pathType: "Prefix", backend: { service: { name: "web", port: { number } } } }] },
      },
    ],
  },
});

function objectsOf(values: Values, settings: string): Json[] {
  const { image, probe, variable, volumes, strategy, ports, secretKeys, host } = values;
  const container = { image, readinessProbe: probe, env: [variable], envFrom: [{ configMapRef: { name: settings } }] };
  const data = Object.fromEntries(secretKeys.map((key) => [key, btoa(key)]));
  return [
    { apiVersion: "v1", kind: "Secret", metadata: { name: "login" }, data },
    deploymentOf("web", container, { volumes }, { strategy }),
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "web" },
      spec: { type: "NodePort", selector: { app: "web" }, ports },
    },
    ingressOf("web", host, ports[0].port),
  ];
}

export class Application {
  readonly api: Twin;
  readonly isHelm: boolean;
  private readonly directory: string;

  constructor(
    private readonly cluster: UndoCluster,
    readonly namespace: string,
    readonly tool: Tool,
  ) {
    this.api = new Twin(cluster, namespace);
    this.isHelm = tool.startsWith("Helm");
    this.directory = join(cluster.directory, namespace);
  }

  /** @param force takes fields from other managers @throws if the tool fails */
  async release(values: Values, verb: "install" | "upgrade" | "install --replace", force = false): Promise<void> {
    const { directory, tool } = this;
    const write = (name: string, value: unknown) => writeFileSync(join(directory, name), JSON.stringify(value));
    const forcing = force && (tool === "Helm 4" || tool.endsWith("--server-side")) ? "--force-conflicts" : "";
    mkdirSync(join(directory, "templates"), { recursive: true });
    if (this.isHelm) {
      const name = `settings-${createHash("sha256").update(values.database).digest("hex").slice(0, 8)}`;
      const settings = { apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data: { DB: values.database } };
      write("Chart.yaml", { apiVersion: "v2", name: "shop", version: "1.0.0" });
      for (const object of [settings, ...objectsOf(values, name)]) write(`templates/${object.kind}.yaml`, object);
      await this.helm(`${verb} shop ${quote(directory)} --disable-openapi-validation ${forcing}`);
    } else {
      const objects = objectsOf(values, "settings");
      for (const object of objects) write(`${object.kind}.yaml`, object);
      write("kustomization.yaml", {
        resources: objects.map(({ kind }) => `${kind}.yaml`),
        configMapGenerator: [{ name: "settings", literals: [`DB=${values.database}`] }],
      });
      await this.kubectl(`${tool.replace("-k", `-k ${quote(directory)}`)} --validate=false ${forcing}`);
    }
  }

  uninstall(keepsHistory: boolean): Promise<unknown> {
    if (!this.isHelm) return this.kubectl(`delete -k ${quote(this.directory)}`);
    return this.helm(`uninstall shop ${keepsHistory ? "--keep-history" : ""}`);
  }

  /** The status of each of Helm's records, oldest first. */
  async records(): Promise<string[]> {
    const { body } = await this.cluster.send("GET", `/api/v1/namespaces/${this.namespace}/secrets?labelSelector=owner`);
    return body.items.map(({ metadata }: Json) => metadata.labels.status);
  }

  contents(): Promise<Objects> {
    return this.api.contents(TYPES, []);
  }

  private helm(args: string): Promise<unknown> {
    const program = this.tool === "Helm 3" ? PEER_HELM3! : join(PEER_KUBE_TOOLS!, "helm");
    return this.cluster.shell(`${quote(program)} -n ${this.namespace} ${args}`);
  }

  private kubectl(args: string): Promise<unknown> {
    return this.cluster.shell(`kubectl -n ${this.namespace} ${args}`);
  }
}
