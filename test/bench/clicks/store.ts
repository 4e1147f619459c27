/** A lab with many objects in its store: the Keys and Objects tables, and saving and opening the lab. */
import type { Page } from "playwright-core";
import { PutRequest, RequestOp } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import { withLabInBrowser } from "../../window/lab-in-browser.ts";
import { times, Varied } from "../commands/varied.ts";
import type { Figures } from "../figures.ts";
import { id, palette, shows, Stopwatch } from "./stopwatch.ts";

const PUTS_A_TRANSACTION = 100;
/** The object whose key sorts last. */
const LAST = "zookeeper";

async function fill(endpoint: string, count: number): Promise<void> {
  const varied = new Varied();
  const namespaces = times(40, () => varied.name());
  const put = (number: number): RequestOp => {
    const [namespace, name] = number === 0 ? [LAST, LAST] : [varied.oneOf(namespaces), varied.name()];
    const settings = times(varied.skewed(40), () => [varied.name(), varied.text(3)]);
    const data: unknown = Object.fromEntries(settings);
    const value = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data });
    const key = `/registry/configmaps/${namespace}/${name}`;
    return RequestOp.create({ requestPut: PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) }) });
  };
  const client = new Client(connect(endpoint));
  for (let first = 0; first < count; first += PUTS_A_TRANSACTION)
    await client.txn({ success: times(PUTS_A_TRANSACTION, (at) => put(first + at)) });
  client.close();
}

const TABLES = [
  { name: "Keys", view: "keys", list: "key-list", filter: "keys-filter", details: "key-value" },
  { name: "Objects", view: "kubernetes", list: "object-list", filter: "objects-filter", details: "object-detail" },
] as const;

async function table(page: Page, stopwatch: Stopwatch, ids: (typeof TABLES)[number]): Promise<void> {
  const [rows, filter] = [`${id(ids.list)} [role=option]`, page.getByTestId(ids.filter)];
  await stopwatch.click(`${ids.name}: open`, id(`view-${ids.view}`), shows(rows));
  await stopwatch.click(`${ids.name}: select a row`, `${rows}:nth-child(3)`, shows(id(ids.details), "ConfigMap"));
  await stopwatch.time(`${ids.name}: search`, () => filter.fill(LAST), shows(id("list-progress"), "1 match"));
  await filter.fill("");
  await page.getByTestId("list-progress").getByText("more below").waitFor();
  // A person keeps scrolling, and asks for the next rows when the table is full.
  const scroll = `(document.querySelector('${id(ids.list)}')?.scrollBy(0, 1e9),
    document.querySelector('${id("list-progress")} .btn:not(.quiet)')?.click())`;
  const press = (): Promise<void> => page.getByTestId(ids.list).press("End");
  await stopwatch.time(`${ids.name}: scroll to the end`, press, `(${scroll}, ${shows(rows, LAST)})`);
}

async function saveAndOpen(page: Page, stopwatch: Stopwatch): Promise<void> {
  await palette(page, "labs");
  await page.getByTestId("labs-save").click();
  await stopwatch.click("save the lab", id("lab-go"), shows(".notice", "Saved as"));
  await page.getByTestId("labs-import").click();
  await page.getByTestId("saved-labs").getByRole("radio").check();
  await stopwatch.click("import the saved lab", id("lab-go"), shows("dialog [role=radiogroup]"));
  const isServing = `${shows(id("lab-menu"), "store (2)")} && ${shows(id("sentence"), "serving")}`;
  await stopwatch.click("open the imported lab", id("lab-go"), isServing);
}

export function store(figures: Figures, count: number): Promise<void> {
  return withLabInBrowser("store", [], async (page, _directory, lab) => {
    await page.getByTestId("sentence").getByText("serving").waitFor();
    await fill(/^m1\t(\S+)$/m.exec(lab.text.out)![1]!, count);
    const stopwatch = new Stopwatch(figures, page, `${count.toLocaleString("en")} keys`);
    for (const ids of TABLES) await table(page, stopwatch, ids);
    await page.getByTestId("view-cluster").click();
    await saveAndOpen(page, stopwatch);
    stopwatch.notePeakMemory(lab.child.pid!);
  });
}
