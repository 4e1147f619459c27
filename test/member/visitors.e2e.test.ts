/** Web pages from other origins, open in the user's browser, can neither read nor write on any member port. */
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { createLab, type Lab } from "../../core/lab/lab.ts";
import { spawnNodeMember } from "../../core/hosts/member/member-process.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";

const etcdProgram = process.env.OUR_ETCD ?? resolve("dist/bin/etcd");
const CONFIG = "/etc/etcd/etcd.conf.yml";

describe.skipIf(!existsSync(etcdProgram))(
  "cross-origin requests to a member (npm run build)",
  { timeout: 120_000 },
  () => {
    let directory: string;
    let lab: Lab;
    let address: string;

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), "quorum-visitors-"));
      lab = await createLab({
        directory,
        name: "lab",
        members: 1,
        version: "0",
        clock: nodeClock,
        spawnMember: spawnNodeMember,
        etcdProgram,
        programs: {},
      });
      address = lab.hosts[0]!.address;
      const config = lab.hosts[0]!.files.real(CONFIG);
      writeFileSync(config, `${readFileSync(config, "utf8")}listen-metrics-urls: http://${address}:2381\n`);
      lab.start();
      expect(await lab.waitForLeader(60_000)).toBe(true);
    }, 120_000);
    afterAll(async () => {
      await lab.close("discard");
      rmSync(directory, { recursive: true, force: true });
    });

    function ask(
      port: number,
      method: string,
      path: string,
      headers: Readonly<Record<string, string>>,
      body = "",
    ): Promise<readonly [number, string]> {
      return new Promise((done, failed) => {
        const sent = request({ host: address, port, method, path, headers }, (response) => {
          let text = "";
          response
            .on("data", (part: Buffer) => (text += part.toString()))
            .on("end", () => done([response.statusCode ?? 0, text]));
        });
        sent.on("error", failed).end(body);
      });
    }
    const base64 = (text: string): string => Buffer.from(text).toString("base64");
    const put = (key: string, headers: Readonly<Record<string, string>>) =>
      ask(2379, "POST", "/v3/kv/put", headers, JSON.stringify({ key: base64(key), value: base64("1") }));
    const joins = (headers: Readonly<Record<string, string>>): Promise<boolean> =>
      new Promise((done) => {
        const socket = new WebSocket(`ws://${address}:2379/v3/watch`, { headers });
        socket.on("open", () => (socket.close(), done(true))).on("error", () => done(false));
      });

    it("rejects a foreign Origin header before writing anything", async () => {
      const page = { Origin: "https://page.example", "Content-Type": "text/plain" };
      expect((await put("by-page", page))[0]).toBe(403);
      expect((await ask(2379, "PUT", "/v2/keys/by-page?value=1", page))[0]).toBe(403);
      expect(await joins({ Origin: "https://page.example" })).toBe(false);
      for (const [port, path] of [
        [2379, "/metrics"],
        [2380, "/members"],
        [2381, "/metrics"],
      ] as const)
        expect((await ask(port, "GET", path, page))[0], `${port}`).toBe(403);
      const [, found] = await ask(2379, "POST", "/v3/kv/range", {}, JSON.stringify({ key: base64("by-page") }));
      expect(found).not.toContain("kvs");
    });
    it("rejects a foreign Host header (DNS rebinding)", async () => {
      for (const [port, path] of [
        [2379, "/version"],
        [2380, "/members"],
        [2381, "/metrics"],
      ] as const) {
        expect((await ask(port, "GET", path, { Host: `page.example:${port}` }))[0], `${port}`).toBe(403);
        expect((await ask(port, "GET", path, { Host: `m1:${port}` }))[0], `${port}`).toBe(200);
      }
      expect(await joins({ Host: "page.example:2379", Origin: "http://page.example:2379" })).toBe(false);
    });
    it("rejects a hostname that /etc/hosts maps to another machine", async () => {
      appendFileSync(lab.hosts[0]!.files.real("/etc/hosts"), `${address} Member.test\n192.0.2.1 page.example\n`);
      expect((await ask(2379, "GET", "/version", { Host: "member.test:2379" }))[0]).toBe(200);
      expect((await ask(2379, "GET", "/version", { Host: "page.example:2379" }))[0]).toBe(403);
    });
    it("non-browser clients are served, and so are origins that the member's flags allow", async () => {
      expect((await put("by-tool", {}))[0]).toBe(200);
      expect(await joins({})).toBe(true);
      const config = lab.hosts[0]!.files.real(CONFIG);
      writeFileSync(config, `${readFileSync(config, "utf8")}cors: http://page.example:8080\n`);
      await lab.execute("member.restart", { host: "m1" });
      await expect
        .poll(() => put("by-allowed-page", { Origin: "http://page.example:8080" }).catch(() => [0]), {
          timeout: 60_000,
        })
        .toEqual([200, expect.anything()]);
      expect((await put("by-other", { Origin: "http://other.example:8080" }))[0]).toBe(403);
    });
  },
);
