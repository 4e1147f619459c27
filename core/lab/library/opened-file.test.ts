import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { FIXTURES } from "../../recovery/backup/testing/backups.ts";
import { PLAIN_SHAPE } from "../../contract/labs/state.ts";
import { pack } from "../../contract/recording/pack.ts";
import { TestLibrary } from "../testing/test-library.ts";
import { kindOfFile } from "./opened-file.ts";

const library = new TestLibrary();
const { files, catalog } = library;
afterAll(() => library.close());

it("distinguishes recordings, saved labs and backups by their content, although all may be gzip", async () => {
  const saved = await catalog.save(catalog.create("a", PLAIN_SHAPE), join(files.directory, "saved.tar.gz"));
  expect(await kindOfFile(saved.path)).toBe("saved lab");
  expect(await kindOfFile(files.file(Buffer.from(await pack("{}"))))).toBe("recording");
  for (const path of [join(FIXTURES, "plain.db.gz"), await files.snapshot([["a", "1"]]), files.directory])
    expect(await kindOfFile(path)).toBe("backup");
  expect(await kindOfFile(files.file("some notes"))).toBeUndefined();
});

it("does not take a damaged saved lab for a backup", async () => {
  expect(await kindOfFile(files.file(gzipSync("damaged"), "mine.qlab"))).toBe("saved lab");
});
