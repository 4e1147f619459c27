import { expect, it } from "vitest";
import { ClassService, type ClassServiceOptions } from "./class-service.ts";

it("counts a record once, refuses results beyond the limit, and has room again after a clear", async () => {
  const service = new ClassService({} as ClassServiceOptions);
  const collect = (first: number, length: number): Promise<unknown> => {
    const records = Array.from({ length }, (_, at) => ({ version: 2, learner: `L${first + at}`, attempts: [] }));
    return service.execute("class.collect", { file: "a.json", data: btoa(JSON.stringify(records)) });
  };
  // The three rounds together would exceed the limit of an overview.
  for (let round = 0; round < 3; round++) {
    expect(await collect(0, 1500)).toEqual({ problems: [] });
    expect(await collect(1000, 1000)).toEqual({ problems: [] });
    expect(await collect(2000, 1)).toEqual({ problems: [expect.stringContaining("too many results")] });
    await service.execute("class.clear", {});
  }
});
