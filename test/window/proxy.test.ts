/** The UI behind Debian's HAProxy with TLS, configured as in the guide. Chromium resolves *.localhost to loopback. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test, type TestContext } from "vitest";
import { BACKUP_UPLOAD_CHECK_PATH, BACKUP_UPLOAD_PATH } from "../../core/contract/backups/state.ts";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { library } from "../lessons/selection.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { chromiumPath, launchChromium } from "./browser.ts";
import { playAndCheckRecord } from "./lesson-player.ts";
import { KEYS, powerLoss, realVersion } from "./power-loss.ts";
import { isInElectron, ProgramWindow, programIsBuilt } from "./program-window.ts";

const HAPROXY = "/usr/sbin/haproxy";
const GUIDE = join(import.meta.dirname, "../../docs/guides/use-another-computer.md");
const PATIENCE_MS = 120_000;

/** Starts the proxy and a lab behind it, until the test ends. @param rules lines to add to the guide's configuration */
async function openBehindProxy(
  context: TestContext,
  rules: (origin: string, port: number) => readonly string[] = () => [],
): Promise<ProgramWindow> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-proxy-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [outer, inner] = (await freePorts(2)) as [number, number];
  const origin = `https://lab.localhost:${outer}`;
  const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=lab.localhost -keyout - -out -";
  writeFileSync(join(directory, "lab.pem"), execFileSync("openssl", request.split(" "), { stdio: "pipe" }));
  const configuration = /```haproxy\n([^]*?)```/
    .exec(readFileSync(GUIDE, "utf8"))![1]!
    .replace(":8080", `:${inner}`)
    .replace("bind :443", `bind 127.0.0.1:${outer}`)
    .replace("/etc/haproxy", directory);
  writeFileSync(join(directory, "haproxy.cfg"), [configuration, ...rules(origin, inner), ""].join("\n"));
  const proxy = spawn(HAPROXY, ["-db", "-f", join(directory, "haproxy.cfg")], { stdio: "inherit" });
  const exited = once(proxy, "exit");
  onTestFinished(async () => {
    proxy.kill();
    await exited;
  });
  const listens = (): Promise<boolean> =>
    new Promise((resolve) => {
      const socket = connect(outer, "127.0.0.1", () => (socket.destroy(), resolve(true)));
      socket.on("error", () => resolve(false));
    });
  await expect.poll(listens, { timeout: PATIENCE_MS }).toBe(true);

  const window = await ProgramWindow.open(PATIENCE_MS, () => ["--port", String(inner), "--origin", origin]);
  onTestFinished(() => window.closeAfter(context), PATIENCE_MS);
  expect(new URL(window.page.url()).origin).toBe(origin);
  await window.page.getByTestId("terminal").waitFor();
  return window;
}

/** A page in another browser, whose errors are expected. */
async function otherPage(url: string): Promise<Page> {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(url);
  return page;
}

/** @returns the type of the first frame, or the code with which the socket closed */
function connectFrom(page: Page, host: string, token: string): Promise<string | number> {
  return page.evaluate(
    ([url, secret]) =>
      new Promise<string | number>((resolve) => {
        const socket = new WebSocket(url, ["quorum-lab", `token.${secret}`]);
        socket.onmessage = ({ data }) => resolve((JSON.parse(data as string) as { type: string }).type);
        socket.onclose = ({ code }) => resolve(code);
      }),
    [`wss://${host}/contract`, token] as const,
  );
}

/** What GitHub Codespaces is reported to do; the sources are in guard.ts. */
const likeCodespaces = (origin: string, port: number): string[] => [
  "http-request set-header X-Forwarded-Host %[req.hdr(Host)]",
  `http-request set-header Host localhost:${port}`,
  `http-request set-header Origin https://localhost:${port} if { req.hdr(Origin) -m str ${origin} }`,
];

describe.skipIf(chromiumPath === undefined || !programIsBuilt || !existsSync(HAPROXY) || isInElectron)(
  "the UI behind an HTTPS proxy (apt-get install chromium haproxy; npm run build)",
  { timeout: 400_000 },
  () => {
    test("a lesson is completed with its terminal", async (context) => {
      await playAndCheckRecord(await openBehindProxy(context), library.read("revisions"));
    });

    test.skipIf(realVersion === undefined)(
      "a data directory is uploaded, and its salvage is downloaded (apt-get install etcd-server)",
      async (context) => {
        const files = new TestBackups();
        onTestFinished(() => files.close());
        await powerLoss(files.directory, 1);
        const window = await openBehindProxy(context);
        const press = (name: string): Promise<void> =>
          window.page.getByRole("button", { name, exact: true, disabled: false }).first().press("Enter");
        await window.drop(join(files.directory, "m1/etcd"));
        await press("Salvage the data");
        const saved = await files.open(window.savedFile(() => press("Save the snapshot")));
        expect(saved.summary).toMatchObject({ digest: "valid", keys: KEYS });
      },
    );

    test("an upload that the proxy refuses as too large is explained", async (context) => {
      const window = await openBehindProxy(context, () => [
        `http-request deny deny_status 413 if { path ${BACKUP_UPLOAD_PATH} }`,
      ]);
      const page = await otherPage(window.page.url());
      await page.getByTestId("view-backups").click();
      const chooser = page.waitForEvent("filechooser");
      await page.getByTestId("backup-choose").click();
      await (await chooser).setFiles(join(import.meta.dirname, "../backup/fixtures/plain.db.gz"));
      await page.getByText("too large for the proxy").first().waitFor();
    });

    test.for([
      { proxy: "keeps the headers", rules: (): string[] => [] },
      { proxy: "rewrites the headers like Codespaces", rules: likeCodespaces },
    ])("only the lab's own page with the token is accepted, if the proxy $proxy", async ({ rules }, context) => {
      const { page } = await openBehindProxy(context, (origin, port) => [
        'http-request return content-type text/html string "<p>Another site" if { req.hdr(Host) -m beg other. }',
        ...rules(origin, port),
      ]);
      const { host, origin, hash } = new URL(page.url());
      const token = hash.slice(1);
      const other = await otherPage(origin.replace("lab.", "other."));
      const upload = async (headers: Record<string, string>): Promise<number> => {
        const url = `${origin.replace("lab.localhost", "127.0.0.1")}${BACKUP_UPLOAD_CHECK_PATH}?bytes=1`;
        return (await other.request.post(url, { headers: { Host: host, ...headers } })).status();
      };
      const authorization = { Authorization: `Bearer ${token}` };

      expect(await connectFrom(page, host, token)).toBe("snapshot");
      expect(await upload({ Origin: origin, ...authorization })).toBe(204);

      // A page cannot see the status of a refused handshake.
      expect(await connectFrom(other, host, token)).toBe(1006);
      expect(await upload({ Origin: new URL(other.url()).origin, ...authorization })).toBe(403);

      expect(await connectFrom(page, host, "")).toBe(4401);
      expect(await upload({ Origin: origin })).toBe(403);
      await other.goto(origin);
      await other.getByText("Open the URL that the lab printed").first().waitFor();
    });
  },
);
