/** Our kubectl and the real one must print the same output for the same objects, which no controller modifies. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseAllDocuments } from "yaml";
import { ApiServer } from "./api-server.ts";
import { NEEDS_OUR_MINOR, NO_KUBECTL, OUR_MINOR, realKubectls } from "./real-kubectl.ts";

interface Written {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly status?: object;
}

const kubectl = realKubectls.find(({ minor }) => minor === OUR_MINOR);
const file = join(import.meta.dirname, "described.yaml");
const objects = parseAllDocuments(readFileSync(file, "utf8")).map((one) => one.toJS() as Written);
const kinds = [...new Set(objects.map(({ kind }) => kind.toLowerCase()))].filter((kind) => kind !== "event");

describe.skipIf(kubectl === undefined)(`our kubectl prints the same as the real one ${NEEDS_OUR_MINOR}`, () => {
  const server = new ApiServer(kubectl ?? NO_KUBECTL);
  const must = async (...words: string[]): Promise<void> =>
    expect(await server.own(words)).toMatchObject({ stderr: "", code: 0 });
  beforeAll(async () => {
    await server.serve("--quorum-lab-controllers=false");
    expect(await server.own(["create", "-f", file])).toMatchObject({
      stderr: expect.stringMatching(/^(Warning: .*\n)+$/),
      code: 0,
    });
    for (const { kind, metadata, status } of objects)
      if (status !== undefined)
        await must(
          "patch",
          "-n",
          "field",
          kind,
          metadata.name,
          "--subresource=status",
          "--type=merge",
          "-p",
          JSON.stringify({ status }),
        );
  });
  afterAll(() => server.close());

  it.each([
    ...kinds.map((kind) => `describe ${kind} --show-events`),
    ...["pods", "pod etcd-other", "pod etcd-oth", "pod etcd-other --show-events=false"].map(
      (what) => `describe ${what}`,
    ),
    "get pods,nodes,csr -o kyaml",
    ...["deploy/spread", "sts/db", "ds/agent"].map((name) => `rollout status ${name} --watch=false`),
    "rollout status deploy/spread --revision=4",
    "events -A",
  ])("%s", async (line) => {
    const words = ["-n", "field", ...line.split(" ")];
    const [real, own] = (await Promise.all([server.real(words), server.own(words)])).map(
      // the age of a pod on a node
      ({ stdout, stderr, code }) => `${stdout.replace(/(?<=%\) +)\d+(s|m\d*s?)$/gm, "AGE")}${stderr}${code}`,
    );
    expect(own).toBe(real);
  });
});
