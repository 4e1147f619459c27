/** Tests the check kinds of a CA rotation, against a stub. test/drills runs them against real labs. */
import { describe, expect, it } from "vitest";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { checkWith } from "../testing/check-with.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";

const NOW = new Date();
const OLD_KEY = newPrivateKey();
const OLD = CertificateAuthority.make("etcd-ca", NOW, 10, OLD_KEY);
const RENAMED = CertificateAuthority.make("another-name", NOW, 10, OLD_KEY);
const NEW = CertificateAuthority.make("etcd-ca", NOW, 10);
const OTHER = CertificateAuthority.make("etcd-ca", NOW, 10);
const ALL = { hosts: "all" };

const LEAF_KEY = newPrivateKey();
const RUNNING: Partial<ClusterInspector> = {
  initialEtcdCa: OLD,
  settings: () =>
    new Map([
      ["trusted-ca-file", "/client.crt"],
      ["peer-trusted-ca-file", "/peer.crt"],
    ]),
  processes: () => [
    { pid: 1, user: "root", state: "S", startedAt: 0, command: "kube-apiserver --etcd-cafile=/in/ca.crt" },
  ],
  run: (_host, line) => {
    const container = { status: { mounts: [{ containerPath: "/in", hostPath: "/pki" }] } };
    return Promise.resolve({ status: 0, out: line.includes("inspect") ? JSON.stringify(container) : "id", err: "" });
  },
  file: () => Buffer.from(NEW.certificate),
};

const check = (name: string, values: Record<string, unknown>, seen: Partial<ClusterInspector>): Promise<string> =>
  checkWith(name, values, { ...RUNNING, ...seen });
const leafOf = (ca: CertificateAuthority): string =>
  ca.issue({ name: "a", publicKey: LEAF_KEY.publicKey, hosts: [], usages: ["client"], ...validity(NOW, 1) });

describe("old-ca-refused", () => {
  it("passes only if both ports of every member refuse the old CA", async () => {
    const openAt = (port: string): Promise<string> =>
      check("old-ca-refused", ALL, {
        trusts: (host, side, ca) => Promise.resolve(ca === OLD && `${host} ${side}` === port),
      });
    expect(await openAt("none")).toMatch(/^passed/);
    expect(await openAt("m3 peer")).toBe("failed: etcd on m3 accepts a certificate from the old CA on its peer port");
    expect(await openAt("m2 client")).toMatch(/^failed: etcd on m2 .* client port/);
  });

  it.each([
    ["/client.crt", {}, "etcd"],
    ["/peer.crt", {}, "etcd"],
    ["/pki/ca.crt", { apiservers: true }, "the API server"],
  ])("refuses the old CA in %s before a process has read the file", async (bundle, more, reader) => {
    const seen: Partial<ClusterInspector> = {
      trusts: () => Promise.resolve(false),
      apiserverEtcdCas: () => [NEW.certificate],
      file: (host, path) => Buffer.from(NEW.certificate + (host === "m2" && path === bundle ? OLD.certificate : "")),
    };
    expect(await check("old-ca-refused", { ...ALL, ...more }, seen)).toBe(
      `failed: ${bundle} on m2 contains the old CA, so ${reader} will trust it again after a restart`,
    );
  });

  it("does not pass without a response, or without an old CA", async () => {
    const trusts = (): Promise<boolean> => Promise.reject(new Error("no response"));
    expect(await check("old-ca-refused", ALL, { trusts })).toBe("failed: no response");
    expect(await check("old-ca-refused", ALL, { initialEtcdCa: undefined })).toMatch(/^failed: not checked/);
  });

  it("refuses an API server that has loaded the old key under any name", async () => {
    const onM2 = (loaded: string[] | undefined): Promise<string> =>
      check(
        "old-ca-refused",
        { ...ALL, apiservers: true },
        { apiserverEtcdCas: (host) => (host === "m2" ? loaded : [NEW.certificate]) },
      );
    expect(await onM2([NEW.certificate])).toMatch(/^passed/);
    expect(await onM2([NEW.certificate, OLD.certificate])).toMatch(/^failed: the API server on m2 trusts the old CA/);
    expect(await onM2([RENAMED.certificate])).toMatch(/^failed: the API server on m2 trusts the old CA/);
    expect(await onM2(undefined)).toMatch(/^failed: not checked/);
  });
});

describe("new-ca", () => {
  const FILES = {
    "/ca.crt": NEW.certificate,
    "/ca.key": NEW.keyPem,
    "/a.crt": leafOf(NEW),
    "/a.key": CertificateAuthority.make("a", NOW, 1, LEAF_KEY).keyPem,
  };
  const onM3 = (changes: Record<string, string>, more = {}): Promise<string> =>
    check(
      "new-ca",
      { ...ALL, file: "/ca.crt", ...more },
      {
        file: (host, path) =>
          Buffer.from(new Map(Object.entries({ ...FILES, ...(host === "m3" && changes) })).get(path)!),
        trusts: (_host, _side, ca) => Promise.resolve(ca.keyPem !== OTHER.keyPem),
      },
    );

  it("accepts a new CA, alone or first in a bundle", async () => {
    expect(await onM3({})).toMatch(/^passed/);
    expect(await onM3({ "/ca.crt": NEW.certificate + OLD.certificate })).toMatch(/^passed/);
  });

  it.each([
    [{ "/ca.crt": RENAMED.certificate, "/ca.key": OLD.keyPem }, "the CA in /ca.crt on m3 still has the old key"],
    [{ "/ca.key": OLD.keyPem }, "/ca.key on m3 is not the key of the first certificate in /ca.crt"],
    [{ "/ca.crt": OLD.certificate + NEW.certificate }, "/ca.key on m3 is not the key of the first certificate"],
    [{ "/ca.key": "" }, "/ca.crt or /ca.key on m3 is missing or invalid"],
    [{ "/ca.crt": OTHER.certificate, "/ca.key": OTHER.keyPem }, "etcd on m1 refuses a certificate from the CA of m3"],
  ])("refuses a host that cannot issue safe certificates: %#", async (changes, reason) => {
    expect(await onM3(changes)).toContain(`failed: ${reason}`);
  });

  it("refuses a certificate that the new CA did not sign", async () => {
    const signed = { signed: ["/a.crt"] };
    expect(await onM3({}, signed)).toMatch(/^passed/);
    expect(await onM3({ "/a.crt": leafOf(OLD) }, signed)).toBe("failed: /a.crt on m3 is signed with the old key");
    expect(await onM3({ "/a.crt": leafOf(OTHER) }, signed)).toMatch(/^failed: .* is not signed by a CA in/);
    expect(await onM3({ "/a.crt": "" }, signed)).toBe("failed: /a.crt on m3 is missing or invalid");
  });

  it("refuses a certificate without its key", async () => {
    const signed = { signed: ["/a.crt"] };
    expect(await onM3({ "/a.key": OTHER.keyPem }, signed)).toBe("failed: /a.key on m3 is not the key of /a.crt");
    expect(await onM3({ "/a.key": "" }, signed)).toBe("failed: /a.key on m3 is missing or invalid");
  });
});

it("quorum-kept fails once a majority is absent and no member serves", async () => {
  const observe = (joined: string[], serving: string[]): Promise<string> =>
    check("quorum-kept", ALL, {
      hasJoined: (host) => joined.includes(host),
      serves: (host) => Promise.resolve(serving.includes(host)),
    });
  expect(await observe(["m2", "m3"], [])).toMatch(/^passed: .* leader elections do not count/);
  expect(await observe(["m3"], ["m3"])).toMatch(/^passed/);
  expect(await observe(["m3"], [])).toMatch(/^failed: .* no quorum: etcd on m1 and m2/);
});
