/**
 * A lab's logs and exports contain no secrets, and only the owner can access its directories. Tested with
 * authentication, TLS, debug logging and Kubernetes Secrets.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { connect } from "../../core/etcd/client/index.ts";
import { dialerOf } from "../../core/hosts/host-access.ts";
import { createLab, type Lab } from "../../core/lab/lab.ts";
import { LabCatalog } from "../../core/lab/library/catalog.ts";
import { spawnNodeMember } from "../../core/hosts/member/member-process.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { AuthService } from "../../core/base/proto/gen/etcdserverpb.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";

const etcdProgram = process.env.OUR_ETCD ?? resolve("dist/bin/etcd");
const CONFIG = "/etc/etcd/etcd.conf.yml";
const PASSWORDS = ["verborgen-eins", "verborgen-zwei"];
/** A Secret in Kubernetes' storage encoding, with the data `password: verborgen-drei`. */
const SECRET = Buffer.from(
  'k8s\0\n\x0c\n\x02v1\x12\x06Secret\x12\x20\n\x04\n\x02s1\x12\x1a\n\x08password\x12\x0everborgen-drei\x1a\x00"\x00',
  "latin1",
);

describe.skipIf(!existsSync(etcdProgram))("secrets of a lab (npm run build)", { timeout: 180_000 }, () => {
  let base: string;
  let catalog: LabCatalog;
  let id: string;
  let lab: Lab;
  /** the values that must not leak, by description */
  const secrets = new Map<string, string>();

  beforeEach(async () => {
    base = mkdtempSync(join(tmpdir(), "quorum-secrets-"));
    catalog = new LabCatalog({
      directory: join(base, "deep", "labs"),
      saved: join(base, "saved"),
      version: "0",
      now: () => Date.now(),
    });
    id = catalog.create("secret", {
      voters: 1,
      learners: 0,
      spare: 0,
      tls: true,
      auth: true,
      etcd: "3.7",
      flags: "3.6",
      flavour: "systemd",
      kubernetes: false,
      kubernetesVersion: "1.36",
    });
    lab = await createLab({
      directory: catalog.directoryOf(id),
      id,
      name: "lab",
      members: 1,
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram,
      programs: labPrograms,
    });
    const { files } = lab.hosts[0]!;
    writeFileSync(
      files.real(CONFIG),
      `${readFileSync(files.real(CONFIG), "utf8")}log-level: debug\nwarning-unary-request-duration: 1\n`,
    );
    const leave = lab.subscribe(() => undefined);
    lab.start();
    expect(await lab.waitForLeader(60_000)).toBe(true);
    expect(await lab.whenFounded(60_000)).toBe(true);
    await lab.execute("view.look", { viewer: "w", topic: "watching", host: "", on: true });

    const [first, second] = PASSWORDS;
    const terminal = new CapturingTerminal();
    await runScript(
      `etcdctl user add eve:${first} && printf '${second}\\n' | etcdctl user passwd eve --interactive=false; unset ETCDCTL_USER; etcdctl --user eve:${second} get x`,
      { world: lab.world, host: lab.machine("m1"), terminal },
      new AbortController().signal,
    );
    expect(`${terminal.stdout.toString()}${terminal.stderr.toString()}`).toMatch(
      /User eve created\nPassword updated\n.*permission denied/s,
    );
    const { access } = lab.hosts[0]!;
    const channel = connect(access.url, { tls: dialerOf(access, files, ["h2"])! });
    const { token } = await channel.unary(AuthService.Authenticate, { name: "eve", password: second! });
    channel.close();
    expect(token).toMatch(/^\w{16}\.\d+$/);
    for (const password of PASSWORDS) secrets.set(`the password ${password}`, password);
    secrets.set("a token", token);
    const [, keyLine = ""] = readFileSync(files.real("/etc/etcd/pki/server.key"), "utf8").split("\n");
    expect(keyLine.length).toBeGreaterThan(40);
    secrets.set("a private key", keyLine);
    secrets.set("data of Kubernetes' Secret", "verborgen-drei");
    const put = (key: string, value: Buffer | string): Promise<unknown> =>
      lab.execute("keys.put", {
        key: Buffer.from(key).toString("base64"),
        value: Buffer.from(value).toString("base64"),
      });
    await put("/registry/secrets/default/s1", SECRET);
    await put("/pem", readFileSync(files.real("/etc/etcd/pki/server.key")));
    await put("/plain", "to be seen");
    const seen = Buffer.from("to be seen").toString("base64");
    for (let tries = 0; tries < 150 && !(await recorded()).includes(seen); tries++)
      await new Promise((next) => setTimeout(next, 200));
    expect(await recorded()).toContain(seen);
    leave();
  }, 180_000);
  afterEach(async () => {
    await lab.close("discard");
    rmSync(base, { recursive: true, force: true });
  });

  /** The full contents of a recording file. */
  async function recorded(): Promise<string> {
    const parts: string[] = [];
    const unpack = (packed: string): number => parts.push(gunzipSync(Buffer.from(packed, "base64")).toString());
    const { segments } = (await lab.execute("recording.span", {})) as {
      readonly segments: readonly { readonly id: number; readonly from: number; readonly to: number }[];
    };
    for (const { id: segment } of segments)
      unpack(((await lab.execute("recording.read", { segment })) as { readonly packed: string }).packed);
    const { packed } = (await lab.execute("recording.keys.read", {
      from: segments[0]!.from,
      to: Date.now(),
      after: null,
      values: true,
    })) as {
      readonly packed: string;
    };
    unpack(packed);
    return parts.join("\n");
  }

  function found(text: string): string[] {
    // a recording stores a value in base64, at any of three alignments
    const forms = (secret: string): string[] => [
      secret,
      ...[0, 1, 2].map((shift) =>
        Buffer.from(" ".repeat(shift) + secret)
          .toString("base64")
          .slice(shift === 0 ? 0 : 4, -4),
      ),
    ];
    return [...secrets].filter(([, secret]) => forms(secret).some((form) => text.includes(form))).map(([what]) => what);
  }

  it("do not appear in a recording, although other values do", async () => {
    const text = await recorded();
    expect(text).toContain(Buffer.from("/registry/secrets/default/s1").toString("base64"));
    expect(found(`x ${Buffer.from("a: verborgen-drei, b").toString("base64")}`)).toEqual([
      "data of Kubernetes' Secret",
    ]);
    expect(found(text)).toEqual([]);
  });
  it("do not appear in logs, even at debug level", async () => {
    const directory = join(lab.directory, "journal");
    await expect
      .poll(
        () =>
          readdirSync(directory)
            .map((name) => readFileSync(join(directory, name), "utf8"))
            .join("\n"),
        { timeout: 10_000 },
      )
      .toContain("request stats");
    expect(
      found(
        readdirSync(directory)
          .map((name) => readFileSync(join(directory, name), "utf8"))
          .join("\n"),
      ),
    ).toEqual([]);
  });
  it.skipIf(process.platform === "win32")(
    "are stored in directories and files that only the owner can access",
    async () => {
      const others = (path: string): number => statSync(path).mode & 0o077;
      expect(["deep", "deep/labs", `deep/labs/${id}`].map((name) => others(join(base, name)))).toEqual([0, 0, 0]);
      await lab.close();
      const { path } = await catalog.save(id);
      expect(others(path)).toBe(0);
    },
  );
});
