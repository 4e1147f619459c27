/** Compares what is decoded from a real cluster's snapshot with its API server's responses. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { gunzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { FIXTURES, TestBackups } from "../../recovery/backup/testing/backups.ts";
import { jsonValue } from "../schema/json-text.ts";
import type { KubeObject } from "../schema/object.ts";

const backups = new TestBackups();
afterAll(() => backups.close());

const identity = ({ apiVersion, kind, metadata }: KubeObject): string =>
  `${apiVersion} ${kind} ${metadata.namespace ?? ""}/${metadata.name}`;

it("reads every object of a Kubernetes 1.34 cluster as its API server returned it", async () => {
  const text = gunzipSync(readFileSync(join(FIXTURES, "truth-plain.json.gz"))).toString();
  const answers = new Map((jsonValue(text) as { items: KubeObject[] }).items.map((one) => [identity(one), one]));
  const { objects } = await backups.open(backups.fixture("plain"));
  // The API server renewed its Lease between the responses and the snapshot.
  const revision = Math.max(...[...answers.values()].map(({ metadata }) => Number(metadata.resourceVersion)));
  const read: string[] = [];
  for (const { name, apiVersions } of objects.resources()) {
    for (const { record } of objects.list(name, { revision })) {
      const reading = objects.read(record, apiVersions[0]);
      const id = reading.object === undefined ? record.key : identity(reading.object);
      const expected = { object: answers.get(id), undecoded: [] };
      // `expect` is too slow for thousands of objects, but shows the difference.
      if (!isDeepStrictEqual(reading, expected)) expect(reading, id).toStrictEqual(expected);
      read.push(id);
    }
  }
  expect(read.sort()).toEqual([...answers.keys()].sort());
  expect(read.length).toBeGreaterThan(4000);
});
