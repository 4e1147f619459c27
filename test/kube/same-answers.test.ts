/**
 * Sends the same requests to the upstream kube-apiserver and to ours, each with its own store with the same history.
 * Every status, warning and response field must match.
 *
 *   PEER_KUBE_APISERVER=/path/to/kube-apiserver npm test -- test/kube/same-answers.test.ts
 *
 * By default, every tenth mutation of each object is tried; `SLIPS=all` tries them all.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseAllDocuments } from "yaml";
import { scenario } from "../scenario.ts";
import { leaveToNightly } from "../nightly.ts";
import { type Answer, BothApiServers } from "./both-servers.ts";
import { describeRequestStages } from "./request-stages.ts";
import { ADMISSION, ADMISSION_SETUP, ADMISSION_READY } from "./requests/admission.ts";
import { CHANGES, CHANGES_SETUP } from "./requests/changes.ts";
import { EVICTIONS } from "./requests/evictions.ts";
import { commonRequests, creationRequest, WATCHES, withStatus } from "./requests/objects.ts";
import { collectionPathOf, type Manifest, MERGE, type ApiRequest } from "./requests/api-request.ts";
import { RECENT } from "./requests/recent.ts";
import { REFUSALS } from "./requests/refusals.ts";
import { RULES, SHARING } from "./requests/rules.ts";
import { KNOWN_UPDATE_DIFFERENCES, patchBetween, mutationsOf, KNOWN_CREATE_DIFFERENCES } from "./requests/mutations.ts";
import { WARNINGS, WARNINGS_SETUP } from "./requests/warnings.ts";

const program = process.env["PEER_KUBE_APISERVER"];
const SLIP_STEP = process.env["SLIPS"] === "all" ? 1 : 10;
const objectsOf = (file: string): Manifest[] =>
  parseAllDocuments(readFileSync(join(import.meta.dirname, file), "utf8")).map(
    (document) => document.toJS() as Manifest,
  );
const objects = ["custom-type.yaml", "all-types.yaml"].flatMap(objectsOf);

/** Random values, counters and timestamps; and the dump or diff of Kubernetes' internal struct at the end of some errors. */
const CHANCE: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, "UID"],
  [/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g, "TIME"],
  [/10\.96\.\d+\.\d+/g, "ADDRESS"],
  [/kube-api-access-\w{5}/g, "kube-api-access-X"],
  [/\/(?:own|ours)\//g, "/PREFIX/"],
  [/in record \(\d+\)/g, "in record (REVISION)"],
  [/^(patch: |.*is invalid: patch: )?Invalid value: "\{(?:[^"\\]|\\.)*"/, "$1Invalid value: OUTCOME"],
  [
    /Invalid value: \{"(?:labels|metadata|Volumes|volumes|containers)".*: field is immutable/s,
    "Invalid value: TEMPLATE: field is immutable",
  ],
  [/\n@@ -\d[^]*/, ""],
  // Kubernetes names a scheme after its caller's source file, and a build from versioned Go modules picks another file
  [/(?<=in scheme )"pkg\/[\w/]+\.go:\d+"/, "SCHEME"],
  [/^(\d+m)?\d+s$/, "AGE"],
];
const ORDERED: Readonly<Record<string, (value: unknown) => string>> = {
  // entries with the same timestamp are ordered by manager
  managedFields: (value) =>
    JSON.stringify(["operation", "manager", "subresource"].map((field) => (value as Record<string, unknown>)[field])),
  causes: (value) => JSON.stringify(value),
};

function plain(value: unknown, field = ""): unknown {
  if (typeof value === "string")
    return field === "resourceVersion" && value !== ""
      ? "REVISION"
      : CHANCE.reduce((text, [chance, name]) => text.replace(chance, name), value);
  if (/nodePort$/i.test(field)) return "PORT";
  if (Array.isArray(value)) {
    const all = value.map((one) => plain(one));
    const order = ORDERED[field];
    // metadata errors are reported twice on an update
    if (order !== undefined)
      return [...new Map(all.map((one) => [order(one), one])).entries()]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([, one]) => one);
    // our column descriptions have their own wording
    return field === "columnDefinitions" ? all.map((one) => ({ ...(one as object), description: "" })) : all;
  }
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, plain(one, name)]));
}

/** The paths at which the values differ, with both values. */
function apart(own: unknown, ours: unknown, path = ""): string[] {
  if (isDeepStrictEqual(own, ours)) return [];
  const both = [own, ours] as const;
  if (both.some((one) => typeof one !== "object" || one === null))
    return [`${path}: ${both.map((one) => JSON.stringify(one)).join(" | ")}`];
  const [a, b] = both as readonly [Record<string, unknown>, Record<string, unknown>];
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].flatMap((name) =>
    apart(a[name], b[name], `${path}.${name}`),
  );
}

/** Whether the request is accepted, and if not, the reported fields and their reasons. */
function verdict({ status, body }: Answer): string {
  const causes = (body as { details?: { causes?: { field: string; reason: string }[] } }).details?.causes ?? [];
  return [status, ...new Set(causes.map(({ field, reason }) => `${field} ${reason}`).sort())].join(", ");
}

/** Each role, verb and target as one line. No controller aggregates roles here, so this function does. */
function grantsOf(roles: readonly Manifest[]): Set<string> {
  const aggregated: Readonly<Record<string, readonly string[]>> = {
    "system:aggregate-to-admin": ["admin"],
    "system:aggregate-to-edit": ["admin", "edit"],
    "system:aggregate-to-view": ["admin", "edit", "view"],
  };
  const lines = roles.flatMap(({ metadata: { name }, rules }) =>
    ((rules ?? []) as Record<string, string[]>[]).flatMap(
      ({ verbs = [], apiGroups = [], resources = [], nonResourceURLs }) => {
        const targets = nonResourceURLs ?? apiGroups.flatMap((group) => resources.map((one) => `${one}.${group}`));
        return (aggregated[name] ?? [name]).flatMap((role) =>
          verbs.flatMap((verb) => targets.map((one) => `${role} ${verb} ${one}`)),
        );
      },
    ),
  );
  return new Set(lines);
}

describe.skipIf(program === undefined)(
  "Kubernetes' own kube-apiserver beside ours (PEER_KUBE_APISERVER: its path, from a release of Kubernetes or conda-forge's kubernetes-server)",
  { timeout: 300_000 },
  () => {
    const servers = new BothApiServers(program ?? "");
    beforeAll(() => servers.start(), 120_000);
    afterAll(() => servers.close(), 60_000);

    async function differences(questions: readonly ApiRequest[]): Promise<unknown[]> {
      const found: unknown[] = [];
      for (const question of questions) {
        const [own, ours] = (await servers.both(question)).map((answer) => plain(answer)) as [Answer, Answer];
        const { except, ...asked } = question;
        const here = apart(own, ours);
        if (here.length === 0 && except !== undefined) found.push({ asked, "is the same now": except });
        else if (here.length > 0 && except === undefined) found.push({ asked, "own | ours": here });
      }
      return found;
    }

    let slips = 0;
    /** Sends the mutations as dry runs, before the object exists. */
    async function slipsTakenDifferently({ status: _, ...object }: Manifest): Promise<string[]> {
      const found: string[] = [];
      for (const { what, object: body } of mutationsOf(object)) {
        if (slips++ % SLIP_STEP !== 0 || KNOWN_CREATE_DIFFERENCES.some(([known]) => known.test(what))) continue;
        const [own, ours] = (
          await servers.both({ method: "POST", path: `${collectionPathOf(object)}?dryRun=All`, body })
        ).map(verdict);
        if (own !== ours) found.push(`${what}: ${own} | ${ours}`);
      }
      return found;
    }

    /** Sends the mutations as dry-run updates of the existing object, and compares only whether they are accepted. */
    async function slipsChangedDifferently({ status: _, ...object }: Manifest): Promise<string[]> {
      const found: string[] = [];
      const path = `${collectionPathOf(object)}/${object.metadata.name}?dryRun=All`;
      for (const { what, object: after } of mutationsOf(object)) {
        if (
          slips++ % SLIP_STEP !== 0 ||
          [...KNOWN_CREATE_DIFFERENCES, ...KNOWN_UPDATE_DIFFERENCES].some(([known]) => known.test(what))
        )
          continue;
        const [own, ours] = await servers.both({
          method: "PATCH",
          path,
          type: MERGE,
          body: patchBetween(object, after),
        });
        if (own.status !== ours.status) found.push(`changed: ${what}: ${verdict(own)} | ${verdict(ours)}`);
      }
      return found;
    }

    if (SLIP_STEP > 1) leaveToNightly("api-mutations", "the other nine tenths of the mutations");

    scenario("one history of requests gets the same responses", 300_000, (step) => {
      step("invalid mutations of objects are rejected alike, and valid objects are created alike", async () => {
        for (const object of objects) {
          expect.soft(await slipsTakenDifferently(object)).toEqual([]);
          expect(await differences([creationRequest(object)])).toEqual([]);
          expect.soft(await slipsChangedDifferently(object)).toEqual([]);
          // check that it exists, because two rejections would also match
          const path = `${collectionPathOf(object)}/${object.metadata.name}`;
          expect((await servers.both({ method: "GET", path })).map(({ status }) => `${status} ${path}`)).toEqual([
            `200 ${path}`,
            `200 ${path}`,
          ]);
          if (object.kind === "CustomResourceDefinition")
            await expect
              .poll(
                () =>
                  servers
                    .both({ method: "GET", path: "/apis/stable.example.com/v1/crontabs" })
                    .then((answers) => answers.map(({ status }) => status)),
                {
                  timeout: 30_000,
                },
              )
              .toEqual([200, 200]);
          // as the controller manager does for every namespace
          if (object.kind === "Namespace")
            expect(
              await differences([
                {
                  method: "POST",
                  path: "/api/v1/namespaces/shop/serviceaccounts",
                  body: { metadata: { name: "default" } },
                },
              ]),
            ).toEqual([]);
        }
      });

      step("each object is read, updated and rejected alike", async () => {
        for (const object of objects)
          expect.soft(await differences(commonRequests(object)), `${object.kind} ${object.metadata.name}`).toEqual([]);
      });

      step("--etcd-servers-overrides moves the same resources, and its etcd is reported alike", async () => {
        const moved = ["cronjobs", "events", "jobs"];
        expect(await servers.keptAside()).toEqual([moved, moved]);
        const names = (await servers.both({ method: "GET", path: "/api/v1/componentstatuses" })).map(({ body }) =>
          (body as { items: Manifest[] }).items.map(({ metadata }) => metadata.name).sort(),
        );
        expect(names[1]).toEqual(names[0]);
      });

      step("watches start with the same events", async () => {
        expect(await differences(WATCHES)).toEqual([]);
      });

      step("malformed requests get the same errors", async () => {
        expect(await differences(REFUSALS)).toEqual([]);
      });

      step("evictions check their budgets alike", async () => {
        expect(await differences(EVICTIONS)).toEqual([]);
      });

      step("admission sets defaults and rejects alike", async () => {
        expect.soft(await differences(ADMISSION_SETUP)).toEqual([]);
        await expect
          .poll(async () => (await servers.both(ADMISSION_READY)).map(({ status }) => status), { timeout: 30_000 })
          .toEqual([200, 200]);
        expect(await differences(ADMISSION)).toEqual([]);
      });

      step("ports and addresses are allocated alike, and immutable fields stay immutable", async () => {
        expect.soft(await differences(CHANGES_SETUP)).toEqual([]);
        expect(await differences(CHANGES)).toEqual([]);
      });

      step("the lowest ports are reserved for explicit requests", async () => {
        // if drawn from the whole range, some of these ports would be among its lowest 62 in all but 1 of 10,000 runs
        const ports = Array.from({ length: 300 }, (_, at) => ({ name: `p${at}`, port: at + 1 }));
        const path = "/api/v1/namespaces/default/services";
        const answers = await servers.both({
          method: "POST",
          path,
          body: { metadata: { name: "many" }, spec: { type: "NodePort", ports } },
        });
        await servers.both({ method: "DELETE", path: `${path}/many` });
        for (const { body } of answers) {
          const given = (body as { spec: { ports: { nodePort: number }[] } }).spec.ports.map(
            ({ nodePort }) => nodePort,
          );
          expect(new Set(given).size).toBe(300);
          expect(Math.min(...given)).toBeGreaterThanOrEqual(30062);
        }
      });

      step("deprecated and suspicious values get the same warnings", async () => {
        expect.soft(await differences(WARNINGS_SETUP)).toEqual([]);
        expect(await differences(WARNINGS)).toEqual([]);
      });

      step("a finalizer without a path is accepted for the same kinds", async () => {
        for (const object of objects) {
          const body = { ...object, metadata: { ...object.metadata, finalizers: ["resources-finalizer.example.com"] } };
          const [own, ours] = (
            await servers.both({ method: "POST", path: `${collectionPathOf(object)}?dryRun=All`, body })
          ).map(verdict);
          expect.soft(`${object.kind} ${ours}`).toBe(`${object.kind} ${own}`);
        }
      });

      step("validation rules and the effects of updates are the same", async () => {
        expect(await differences(RULES)).toEqual([]);
      });

      step("recent fields, rules and warnings are handled alike", async () => {
        expect(await differences(RECENT)).toEqual([]);
      });

      step("fields that two managers apply are shared alike", async () => {
        expect(await differences(SHARING)).toEqual([]);
      });

      step("production objects are created, given their status and listed alike", async () => {
        for (const object of objectsOf("described.yaml")) {
          // admission sees earlier objects, such as a PriorityClass, after a short delay
          const trial: ApiRequest = { ...creationRequest(object), path: `${collectionPathOf(object)}?dryRun=All` };
          await expect
            .poll(async () => (await servers.both(trial))[0].body, { timeout: 30_000 })
            .toMatchObject({ kind: object.kind });
          expect.soft(await slipsTakenDifferently(object)).toEqual([]);
          expect.soft(await differences(withStatus(object))).toEqual([]);
          expect.soft(await slipsChangedDifferently(object)).toEqual([]);
        }
      });
    });

    it("/version has the same fields, and the same versions except for the patch level", async () => {
      const [own, ours] = (await servers.both({ method: "GET", path: "/version" })).map(({ body }) =>
        Object.entries(body as object).map(([name, value]) => (/major|minor/i.test(name) ? `${name} ${value}` : name)),
      );
      expect(ours).toEqual(own);
    });

    it("our default cluster roles grant nothing that the upstream roles do not", async () => {
      const path = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
      const [own, ours] = (await servers.both({ method: "GET", path })).map(({ body }) =>
        grantsOf((body as { items: Manifest[] }).items),
      ) as [Set<string>, Set<string>];
      const isGranted = (grant: string): boolean => own.has(grant) || own.has(grant.replace(/ [^/]\S*$/, " *.*"));
      // the roles of single controllers are simplified: they share their rules for events and for their own kind
      expect([...ours].filter((grant) => !isGranted(grant) && !grant.startsWith("system:controller:"))).toEqual([]);
    });

    it("JSON is indented for the same user agents", async () => {
      const shape = (text: string): string => `${text.slice(0, 4).replace(/".*/s, "")}...${text.slice(-1)}`;
      for (const path of [
        "/version",
        "/api",
        "/api/v1/namespaces/default",
        "/api/v1/namespaces/none",
        "/api/v1/namespaces?pretty=true",
        "/apis?pretty=0",
      ])
        for (const program of ["curl/8.5.0", "kubectl/v1.36.8"]) {
          const [own, ours] = (await servers.texts(path, program)).map(shape);
          expect.soft(ours, `${program} ${path}`).toBe(own);
        }
    });

    describeRequestStages(servers);
  },
);
