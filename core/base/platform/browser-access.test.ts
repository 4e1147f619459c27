import { describe, expect, it } from "vitest";
import { refusalOf } from "./browser-access.ts";

describe("browser requests to a lab member", () => {
  const lab = { names: new Set(["m1", "host1", "localhost"]), origins: [] };
  const comes = (
    host: string | undefined,
    origin?: string,
    rules: Parameters<typeof refusalOf>[1] = lab,
    secure = false,
  ): boolean => refusalOf({ host, origin }, rules, secure) === undefined;

  it("accepts any IP address or lab hostname as Host, and rejects an external domain", () => {
    for (const host of [undefined, "", "127.0.1.1:2379", "[::1]:2379", "m1:2379", "M1", "localhost:40001"])
      expect(comes(host), host).toBe(true);
    for (const host of [
      "rebound.example:2379",
      "127.0.0.1.rebound.example",
      "m1.rebound.example:2379",
      "[rebound.example]:1",
      "m1@rebound.example",
    ])
      expect(comes(host), host).toBe(false);
    expect(comes("rebound.example", undefined, { origins: [] })).toBe(true);
    expect(comes("etcd.example", undefined, lab, true)).toBe(true);
  });
  it("accepts the member's own origin and the origins that its flags allow", () => {
    expect(comes("127.0.1.1:2379", "http://127.0.1.1:2379")).toBe(true);
    expect(comes("127.0.1.1:2379", "https://127.0.1.1:2379", lab, true)).toBe(true);
    for (const origin of [
      "https://page.example",
      "null",
      "http://127.0.1.1:8080",
      "http://127.0.1.1",
      "https://127.0.1.1:2379",
      "",
    ])
      expect(comes("127.0.1.1:2379", origin), origin).toBe(false);
    expect(comes("127.0.1.1:2379", "https://page.example", { ...lab, origins: ["https://page.example"] })).toBe(true);
    expect(comes("127.0.1.1:2379", "https://other.example", { ...lab, origins: ["https://page.example"] })).toBe(false);
    expect(comes("127.0.1.1:2379", "https://page.example", { ...lab, origins: ["*"] })).toBe(true);
  });
});
