/** A column that reads a field which is not decoded would silently show the wrong value. */
import { afterAll, expect, it } from "vitest";
import { seededRandom } from "../../../base/platform/random.ts";
import { upstreamTypes } from "../../../kubernetes/upstream/types.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { delimitedField, randomMessage } from "../testing/random-messages.ts";
import { RowPrinter } from "./cells.ts";
import { rowFields } from "./needed-fields.ts";
import { ReadProblems } from "./read-problems.ts";
import { ObjectSelector, parseSelectors } from "./select.ts";
import { backupType } from "./served-type.ts";

const backups = new TestBackups();
afterAll(() => backups.close());

function randomPods(): Write[] {
  const random = seededRandom(1);
  const type = delimitedField(1, Buffer.concat([delimitedField(1, "v1"), delimitedField(2, "Pod")]));
  return Array.from({ length: 400 }, (_, index) => {
    const parts = ["meta.k8s.io/v1.ObjectMeta", "v1.PodSpec", "v1.PodStatus"].map((name, at) =>
      delimitedField(at + 1, randomMessage(upstreamTypes(name), random)),
    );
    return [
      `/registry/pods/default/${index}`,
      Buffer.concat([Buffer.from("k8s\0"), type, delimitedField(2, Buffer.concat(parts))]),
    ];
  });
}

it.each([
  ["a real cluster", () => backups.fixture("plain"), ""],
  ["a real cluster, with a field selector", () => backups.fixture("plain"), "metadata.namespace=shop"],
  ["random pods", () => backups.snapshot(randomPods()), ""],
])("the rows of %s are those of the whole objects", { timeout: 300_000 }, async (_, file, fields) => {
  const { objects } = await backups.open(file());
  let reducedPods = 0;
  for (const resource of objects.resources()) {
    const type = backupType(resource);
    const selectors = parseSelectors(type, "", type.namespaced ? fields : "");
    const printer = new RowPrinter(type, 2e12);
    const readers = [undefined, rowFields(type, selectors)].map(
      (needs) => new ObjectSelector(objects, type, selectors, new ReadProblems(), needs),
    );
    for (const entry of objects.list(resource.name).slice(0, 400)) {
      const [whole, reduced] = readers.map((reader) => reader.select(entry));
      const [expected, row] = [whole, reduced].map((one) => one && [printer.cells(one), printer.labels(one)]);
      expect(row, entry.key).toEqual(expected);
      if (type.kind === "Pod" && whole?.object.metadata.managedFields && !reduced?.object.metadata.managedFields)
        reducedPods++;
    }
  }
  expect(reducedPods).toBeGreaterThan(0);
});
