/** Opening a lab after years renews its certificates and changes nothing else. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { leaveToNightly } from "../../test/nightly.ts";
import type { Clock } from "../base/platform/clock.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import type { LabShape } from "../contract/labs/state.ts";
import { createLab, type Lab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";
import { firstKillPoints, KILLS_EVERYWHERE } from "./testing/kill-points.ts";
import { killedAt } from "./testing/killed-at.ts";

const shape: LabShape = {
  voters: 1,
  learners: 0,
  spare: 0,
  tls: true,
  auth: false,
  etcd: "3.7",
  flags: "3.6",
  flavour: "systemd",
  kubernetes: true,
  kubernetesVersion: "1.36",
};
const DAY_MS = 86_400_000;
const YEAR_MS = 365 * DAY_MS;
const begin = Date.now();
/** Other tests' labs start at 127.0.1.1. Avoid their blocks, because moving a lab would change its certificates. */
const OTHERS = new Set(Array.from({ length: 30 }, (_, at) => at + 1));
/** The number of file operations between two kill points. */
const STEP = 7;

let base: string;
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-renewal-"));
});
afterEach(() => rmSync(base, { recursive: true, force: true }));

/** The clock of a program that is about to be killed: its timers never fire. */
const dying: Clock = { ...nodeClock, after: () => ({ cancel: () => undefined }) };

function open(
  name: string,
  later: number | (() => number),
  flavour: LabShape["flavour"] = "systemd",
  clock = nodeClock,
): Promise<Lab> {
  return createLab({
    directory: join(base, name),
    name: "lab",
    otherBlocks: OTHERS,
    members: 1,
    shape: { ...shape, flavour },
    version: "0",
    clock: { ...clock, now: () => begin + (typeof later === "number" ? later : later()) },
    spawnMember: fakeMembers(true).spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
}

async function openAndClose(...how: Parameters<typeof open>): Promise<void> {
  await (await open(...how)).close();
}

/** Every certificate of a lab, by file: the lab's own, those of its hosts, and those in kubeconfigs. */
function certificates(name: string): Record<string, X509Certificate> {
  const found: Record<string, X509Certificate> = {};
  for (const entry of readdirSync(join(base, name), { withFileTypes: true, recursive: true })) {
    if (!entry.isFile()) continue;
    const path = join(entry.parentPath, entry.name);
    if (/(\.crt|-\d+\.pem)$/.test(entry.name)) found[path] = new X509Certificate(readFileSync(path));
    if (!/(\.conf|^config)$/.test(entry.name)) continue;
    for (const [, what, data] of readFileSync(path, "utf8").matchAll(
      /(client-certificate|certificate-authority)-data: (\S+)/g,
    ))
      found[`${path} ${what}`] = new X509Certificate(Buffer.from(data!, "base64"));
  }
  return found;
}

/**
 * The problems with a lab's certificates at that time. Each must be valid for another month, match its key, and be
 * signed by a CA that exists.
 */
function problems(name: string, later: number): string[] {
  const all = Object.entries(certificates(name));
  const authorities = all.filter(([path]) => path.includes(`${name}/pki/`)).map(([, one]) => one);
  return all.flatMap(([path, one]) => {
    const key = path.replace(/\.crt$/, ".key");
    const fits = key === path || !existsSync(key) || one.checkPrivateKey(createPrivateKey(readFileSync(key)));
    const signed = authorities.some((authority) => one.checkIssued(authority) && one.verify(authority.publicKey));
    const good = new Date(one.validTo).getTime() > begin + later + 30 * DAY_MS;
    return [
      ...(fits ? [] : [`${path} has another key`]),
      ...(signed ? [] : [`${path} is nobody's`]),
      ...(good ? [] : [`${path} ends ${one.validTo}`]),
    ];
  });
}

const same = ({ subject, issuer, subjectAltName, keyUsage, publicKey }: X509Certificate): unknown => ({
  subject,
  issuer,
  subjectAltName,
  keyUsage,
  key: publicKey.export({ type: "spki", format: "pem" }),
});

describe("certificates when a lab is opened", () => {
  it.each(["systemd", "kubeadm"] as const)(
    "are renewed after one year and after ten, with the same names, keys and CAs (%s)",
    async (flavour) => {
      await openAndClose("lab", 0, flavour);
      const first = certificates("lab");
      expect(Object.keys(first).length).toBeGreaterThan(12);
      await openAndClose("lab", 100 * DAY_MS);
      expect(Object.values(certificates("lab")).map(String)).toEqual(Object.values(first).map(String));
      for (const later of [YEAR_MS - 20 * DAY_MS, 3 * YEAR_MS, 10 * YEAR_MS]) {
        expect(problems("lab", later)).not.toEqual([]);
        await openAndClose("lab", later);
        expect(problems("lab", later)).toEqual([]);
      }
      const last = certificates("lab");
      expect(Object.keys(last)).toEqual(Object.keys(first));
      expect(Object.values(last).map(same)).toEqual(Object.values(first).map(same));
    },
  );

  it("are kept unchanged next to the new ones, and the host's journal reports it", async () => {
    await openAndClose("lab", 0);
    const directory = join(base, "lab/hosts/m1/etc/etcd/pki");
    const before = readFileSync(join(directory, "server.crt"), "utf8");
    const lab = await open("lab", YEAR_MS);
    const lines = await lab.machine("m1").journal.read();
    await lab.close();
    const day = new Date(begin + YEAR_MS).toISOString().slice(0, 10);
    expect(readFileSync(join(directory, `server.crt.before-${day}`), "utf8")).toBe(before);
    expect(lines.filter(({ text }) => text.includes("renewed")).map(({ text }) => text)).toEqual([
      expect.stringContaining("/etc/etcd/pki/server.crt"),
    ]);
  });

  it("are not renewed if a fault expired them", async () => {
    const lab = await open("lab", 0);
    lab.start();
    await expect.poll(() => lab.machine("m1").member.runs).toBe(true);
    const good = certificates("lab");
    await lab.execute("fault.file", { host: "m1", kind: "certificate-expired" });
    await lab.close();
    const ended = problems("lab", 0);
    expect(ended).not.toEqual([]);
    const again = await open("lab", 0);
    expect(problems("lab", 0)).toEqual(ended);
    await again.execute("fault.undo", { id: again.faults.list()[0]!.id });
    expect(Object.values(certificates("lab")).map(String)).toEqual(Object.values(good).map(String));
    await again.close();
  });

  it.each(["systemd", "kubeadm"] as const)(
    "are counted for the UI when they have expired, through a fault or over time (%s)",
    async (flavour) => {
      let later = 0;
      const lab = await open("lab", () => later, flavour);
      lab.start();
      await expect.poll(() => lab.machine("m1").member.runs).toBe(true);
      const shown = (): number | undefined => lab.snapshot().state.members[0]!.expired;
      const glanced = (): number | undefined => {
        lab.subscribe(() => undefined)();
        return shown();
      };
      expect(glanced()).toBeUndefined();
      await lab.execute("fault.file", { host: "m1", kind: "certificate-expired" });
      expect(shown()).toBe(problems("lab", later).filter((problem) => /hosts.m1.* ends /.test(problem)).length);
      await lab.execute("fault.undo", { id: lab.faults.list()[0]!.id });
      expect(shown()).toBeUndefined();
      later += 20 * YEAR_MS;
      const all = glanced()!;
      expect(all).toBeGreaterThan(3);
      // a file that is not a certificate has no expiry date
      const file = lab
        .machine("m1")
        .files.real(flavour === "kubeadm" ? "/etc/kubernetes/pki/etcd/peer.crt" : "/etc/etcd/pki/peer.crt");
      rmSync(file);
      mkdirSync(file);
      expect(glanced()).toBe(all - 1);
      await lab.close();
    },
  );

  if (!KILLS_EVERYWHERE) leaveToNightly("damaged-labs", "match their keys after a kill at each other file change");

  it.each(firstKillPoints(STEP))(
    "match their keys wherever the program was killed, and the next open finishes the renewal (from change %i)",
    { timeout: 120_000 },
    async (from) => {
      await openAndClose("lab", 0);
      const later = 10 * YEAR_MS;
      for (let at = from; ; at += STEP) {
        cpSync(join(base, "lab"), join(base, "cut"), { recursive: true, verbatimSymlinks: true });
        const opened: Lab[] = [];
        const cut = await killedAt(at, base, async () => opened.push(await open("cut", later, "systemd", dying)));
        for (const lab of opened) await lab.close();
        expect(
          problems("cut", later).filter((problem) => !problem.includes(" ends ")),
          `killed at change ${at}`,
        ).toEqual([]);
        await openAndClose("cut", later);
        expect(problems("cut", later), `killed at change ${at}`).toEqual([]);
        rmSync(join(base, "cut"), { recursive: true });
        if (!cut) break;
      }
    },
  );
});
