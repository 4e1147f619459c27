import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

const PROGRAM = `
import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { cachedDataVersionTag } from "node:v8";
import { collectGarbageRegularly } from ${JSON.stringify(new URL("regular-collection.ts", import.meta.url).href)};
mock.timers.enable({ apis: ["setInterval"] });
const tag = cachedDataVersionTag();
collectGarbageRegularly();
const freed = [];
for (let minute = 0; minute < 2; minute++) {
  const garbage = new WeakRef({});
  await setImmediate();
  mock.timers.tick(60_000);
  freed.push(garbage.deref() === undefined);
}
console.log(JSON.stringify({ freed, acceptsCodeCaches: cachedDataVersionTag() === tag }));
`;

it("frees garbage every minute, and V8 still accepts the code caches", () => {
  const output = execFileSync(process.execPath, ["--input-type=module", "-e", PROGRAM], { encoding: "utf8" });
  expect(JSON.parse(output)).toEqual({ freed: [true, true], acceptsCodeCaches: true });
});
