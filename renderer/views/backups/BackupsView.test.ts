// @vitest-environment happy-dom
/** The Your cluster view. */
import { expect, test } from "vitest";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import BackupsView from "./BackupsView.svelte";

const diagnosis = { inputs: [], platform: null, diagnosis: null, salvage: null };

test("invites a drop, and says where the file stays", async () => {
  const ui = await Ui.mount(
    BackupsView,
    new StoredLab(etcdLab().state, { "backups.list": () => ({ backups: [], diagnosis }) }),
  );
  expect(ui.text("backups")).toContain("Drop an etcd backup here");
  expect(ui.text("backups")).toContain("never changed and stays on the computer that runs Quorum Lab");
});

test("says why a file could not be opened", async () => {
  const backup = {
    ...({ id: "b1", name: "nightly.age", state: "failed", error: "it is encrypted with age" } as const),
    ...{ progress: null, hasEncryptionConfig: false, hasToken: false, olderSnapshot: null },
  };
  const ui = await Ui.mount(
    BackupsView,
    new StoredLab(etcdLab().state, { "backups.list": () => ({ backups: [backup], diagnosis }) }),
  );
  expect(ui.text("backup-not-opened")).toMatch(/Could not open nightly\.age.* encrypted with age/);
});
