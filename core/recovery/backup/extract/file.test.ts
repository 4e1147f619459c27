/** What plain `kubectl apply` reads of an export, and what its comments do. test/backup/plain-apply.test.ts applies it. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { TestBackups, type Write } from "../testing/backups.ts";
import { APP, extractor, ownedBy, TERMINATING } from "../testing/exports.ts";
import { keyOf, put, remove } from "../testing/writes.ts";

const files = new TestBackups();
const directory = mkdtempSync(join(tmpdir(), "export-"));
afterAll(() => {
  rmSync(directory, { recursive: true });
  files.close();
});
const extract = extractor(files);

const STORAGE = [
  put("PersistentVolumeClaim", "app/data", { spec: { volumeName: "pv" } }),
  put("PersistentVolume", "pv", { spec: { claimRef: { namespace: "app", name: "data" } } }),
];

describe("the YAML documents", () => {
  it("lack the volume and the deleted namespace that a selected claim needs", async () => {
    const writes = [...STORAGE, put("Namespace", "app", TERMINATING)];
    const { names, documents } = await extract(writes, { ...APP, targets: [{ type: "pvc" }] });
    expect(names).toEqual(["namespaces/app", "persistentvolumes/pv", "persistentvolumeclaims/data"]);
    expect(documents.map(({ kind }) => kind)).toEqual(["PersistentVolumeClaim"]);
  });

  it("lack a selected volume, which may belong to another claim by now", async () => {
    const { documents, object } = await extract(STORAGE, { namespace: "", targets: [{ type: "pv" }] });
    expect([documents, object("pv").kind]).toEqual([[], "PersistentVolume"]);
  });

  it("have a resourceVersion only for what came along with its owner", async () => {
    const owned = [
      put("Deployment", "app/web", { metadata: { uid: "uid-web" } }),
      put("Secret", "app/password", ownedBy("apps/v1", "Deployment", "web")),
    ];
    const writes = [...owned, remove("Deployment", "app/web"), remove("Secret", "app/password")];
    const keys = owned.map(([key]) => String(key));
    const alone = await extract(writes, { keys: keys.slice(0, 1) });
    expect(alone.documents.map(({ metadata }) => metadata.resourceVersion)).toEqual(["6", undefined]);
    expect(alone.yaml).not.toContain("#last-applied app/secrets");
    expect((await extract(writes, { keys })).yaml).not.toContain("resourceVersion");
  });

  it("cannot be forged by a name in a note or a value in a comment", async () => {
    const forged = "x\nkind: Pod\u2028kind: Pod\u0085kind: Pod\rkind: Pod";
    const { documents, yaml } = await extract([
      put("PersistentVolumeClaim", "app/data", { spec: { volumeName: forged } }),
      put("PersistentVolume", forged, { spec: { forged } }),
    ]);
    expect(documents.map(({ kind }) => kind)).toEqual(["Namespace", "PersistentVolumeClaim"]);
    expect(yaml.slice(0, yaml.indexOf("\napiVersion:"))).toMatch(/^(#[ -~]*\n?)+$/);
  });
});

it("begins with its source, its command, its notes and what it lacks", async () => {
  const writes: Write[] = [...STORAGE, put("Secret", "app/s"), [keyOf("ConfigMap", "app/c"), "{broken"]];
  const { yaml, commands, notes } = await extract(writes, APP, { secrets: false, file: "app.yaml" });
  expect(yaml).toMatch(/^# Exported by quorum-lab backup extract from snapshot-\d+\.db, at revision 8\.\n/);
  expect(yaml).toContain(`\n#   ${commands[0]}\n`);
  expect(yaml).toContain("lacks 2 unreadable or excluded objects: configmaps/c in app, secrets/s in app.");
  expect(yaml.match(/(?<=^# note: ).*/gm)!.slice(1)).toEqual(notes);
});

describe.skipIf(process.platform === "win32")("the command", () => {
  /** Runs it with a kubectl that prints its first argument. @param failing an argument that fails kubectl */
  async function run({ system = "Linux", failing = "none", edit = (yaml: string): string => yaml }) {
    const { yaml, commands } = await extract([put("ConfigMap", "app/a")], APP, { file: "my, file.yaml" });
    writeFileSync(join(directory, "my, file.yaml"), edit(yaml));
    const programs = {
      uname: `echo ${system}`,
      kubectl: `cat > /dev/null; echo "$1"; for word; do [ "$word" != ${failing} ] || exit 1; done`,
    };
    for (const [name, text] of Object.entries(programs))
      writeFileSync(join(directory, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    const env = { PATH: `${directory}${delimiter}${process.env["PATH"]}` };
    return spawnSync("sh", ["-c", commands[0]!], { cwd: directory, env, encoding: "utf8" });
  }
  const stdout = "apply\npatch\npatch\n";

  it("runs each step", async () => {
    expect(await run({})).toMatchObject({ status: 0, stdout });
  });

  it.each(["apply", "namespaces/app"])("goes on if the step with %s fails, and exits with 1", async (failing) => {
    expect(await run({ failing })).toMatchObject({ status: 1, stdout });
  });

  it("stops in Git Bash before it changes anything", async () => {
    const stderr = expect.stringContaining("run this in WSL");
    expect(await run({ system: "MINGW64_NT-10.0" })).toMatchObject({ status: 1, stdout: "", stderr });
  });

  it("fails if the comments were removed", async () => {
    expect(await run({ edit: (yaml) => yaml.replace(/^#.*\n/gm, "") })).toMatchObject({ status: 1, stdout: "" });
  });
});
