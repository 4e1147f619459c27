/** No command of the built `quorum-lab` replaces a file that the user may need. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { TWO_SITES } from "../../renderer/testing/lab-states.ts";
import { quorumLab } from "../shell/quorum-lab.ts";

const BACKUP = resolve("test/backup/fixtures/plain.db.gz");
const UNDO = `backup undo ${BACKUP} --change 2879`;
const REHEARSE = `backup rehearse ${BACKUP} --skip-rehearsal`;
const EDIT = "\n";

const directory = fs.mkdtempSync(join(tmpdir(), "quorum-outputs-"));
afterAll(() => fs.rmSync(directory, { recursive: true }));
const at = (name: string): string => join(directory, name);
const run = (line: string) =>
  quorumLab(line.split(" "), { cwd: directory, env: { ...process.env, XDG_DATA_HOME: at("data") }, limitMs: 280_000 });

beforeAll(async () => {
  for (const line of ["class new intro", "class export --name Ada given.json", "lab create one --members 1"])
    expect(await run(line)).toMatchObject({ code: 0 });
});

it.for([
  ["undo.sh", `${UNDO} -o undo.sh`],
  ["runbook.md", `${REHEARSE} --runbook runbook.md`],
  ["preflight.sh", `${REHEARSE} --runbook other.md --preflight preflight.sh`],
  ["replay.html", `replay ${TWO_SITES} --to 1 -o replay.html`],
  ["debrief.md", "drill run intro-drill --drills intro/drills --solution reference --report debrief.md"],
  ["exam.md", "exam --drills intro/drills --tasks 1 --solution reference --report exam.md"],
  ["overview.csv", "drill overview given.json --report overview.csv"],
  ["results.json", "class export results.json"],
  ["intro.qclass", "class pack intro"],
] as const)("an edited %s is kept", { timeout: 600_000 }, async ([file, line]) => {
  expect(await run(line)).toMatchObject({ code: 0, stderr: expect.not.stringContaining("Kept") as unknown });
  fs.appendFileSync(at(file), EDIT);
  fs.chmodSync(at(file), 0o640);
  const edited = fs.readFileSync(at(file));
  const { code, stderr } = await run(line);
  const kept = file.replace(".", ".1.");
  expect([code, stderr]).toEqual([
    0,
    expect.stringMatching(`(?:^|\n)Kept the earlier \\S*${file} as \\S*${kept}\\.\n`),
  ]);
  expect(fs.readFileSync(at(kept)).equals(edited)).toBe(true);
  expect(fs.readFileSync(at(file)).equals(edited)).toBe(false);
  expect(fs.statSync(at(kept)).mode & 0o777).toBe(0o640);
  // An undo script can have the values of Secrets.
  if (file === "undo.sh") expect(fs.statSync(at(file)).mode & 0o777).toBe(0o600);
});

it.for([
  ["mine.sh", `${UNDO} -o mine.sh`],
  ["mine.qlab", "lab save one mine.qlab"],
  ["mine.db", `salvage ${BACKUP} -o mine.db`],
  ["mine.yaml", `backup serve ${BACKUP} --kubeconfig mine.yaml`],
  ["exported/compose.yaml", "lab export one exported --to compose"],
  ["class/class.yaml", "class new class"],
  ["drills/mine/drill.md", "drill new mine"],
  ["lessons/mine/lesson.md", "lesson new mine"],
] as const)("an existing %s is refused", async ([file, line]) => {
  if (line.startsWith("lab export")) await run("sh --lab one -c true");
  fs.mkdirSync(join(at(file), ".."), { recursive: true });
  fs.writeFileSync(at(file), "mine");
  expect(await run(line)).toMatchObject({ code: 1, stderr: expect.stringContaining("exists") as unknown });
  expect(fs.readFileSync(at(file), "utf8")).toBe("mine");
});

it("the same undo script is not kept twice, and a plan without a script sets the earlier script aside", async () => {
  for (const _ of [1, 2]) expect((await run(`${UNDO} -o plan.sh`)).stderr).not.toContain("Kept");
  const script = fs.readFileSync(at("plan.sh"), "utf8");
  const { stderr } = await run(`backup undo ${BACKUP} --change 274 -o plan.sh`);
  expect(stderr).toContain("Kept the earlier plan.sh as plan.1.sh.");
  expect([fs.existsSync(at("plan.sh")), fs.readFileSync(at("plan.1.sh"), "utf8")]).toEqual([false, script]);
});
