import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { FIXTURES } from "../../core/recovery/backup/testing/backups.ts";
import { missing, needs } from "../shell/quorum-lab.ts";
import { checkGuide } from "./guide.ts";
import { openTerminal, type Terminal } from "./terminal.ts";

const copySample = ({ home }: Terminal): void =>
  copyFileSync(join(FIXTURES, "kubeadm-etcd35.db.gz"), join(home, "snapshot.db.gz"));

const WRITE_RUNBOOK = "quorum-lab backup rehearse snapshot.db.gz --skip-rehearsal --runbook runbook.md";

const SAMPLE_NOTE = `> **This is a sample. Do not run its commands on your hosts.** It is the runbook for the backup in
> [Rehearse a total loss](rehearse-a-total-loss.md), as this command writes it:
>
> \`${WRITE_RUNBOOK}\`
>
> With \`--auto\` instead of \`--skip-rehearsal\`, the runbook also has the result and the times of each rehearsed procedure.
>
> **Generated.** Edit \`core/recovery/runbook\`, and run \`npm test -- test/guides/rehearse-a-total-loss.e2e.test.ts -u\`.`;

const PREFLIGHT_NOTE = `> The sample leaves out the script, which is long. It begins with the facts about the cluster, and the rest is copied from
> [these files](../../core/recovery/runbook/procedure/preflight/shell).`;

/** Adds the notes, and replaces what changes with each day, each release and each edit of the preflight. */
function sampleOf(runbook: string): string {
  const [, id] = /^RUNBOOK=(\w+)$/m.exec(runbook)!;
  return runbook
    .replace(/^# .*/, (title) => `${title}\n\n${SAMPLE_NOTE}`)
    .replace(/```sh\n# The preflight of [^]*/, `${PREFLIGHT_NOTE}\n`)
    .replace(/Written on \S+ by Quorum Lab .*? from/, "Written on DATE by Quorum Lab VERSION from")
    .replaceAll(`checked ${id} `, "checked a1b2c3 ");
}

describe.skipIf(missing.length > 0)(`the guide "Rehearse a total loss"${needs}`, () => {
  it("shows the real output", { timeout: 900_000 }, () =>
    checkGuide("rehearse-a-total-loss", {
      varying: [/\d+\.\d s\b/, /(?<=hash )\d+/],
      run({ command }, terminal) {
        if (command.startsWith("quorum-lab backup check")) copySample(terminal);
        return terminal.run(command);
      },
    }),
  );

  it("links a sample runbook that is up to date", async () => {
    const terminal = openTerminal();
    onTestFinished(() => terminal.close());
    copySample(terminal);
    expect(await terminal.run(WRITE_RUNBOOK)).toMatchObject({ code: 0 });
    await expect(sampleOf(readFileSync(join(terminal.home, "runbook.md"), "utf8"))).toMatchFileSnapshot(
      join(import.meta.dirname, "../../docs/guides/sample-runbook.md"),
    );
  });
});
