/** Runs with every test file. `backup check` remembers each directory that it sees, which must not reach the user's data. */
import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";

const directory = join(tmpdir(), `quorum-lab-test-data-${randomUUID()}`);
process.env["XDG_DATA_HOME"] = directory;

afterAll(() => rmSync(directory, { recursive: true, force: true }));
