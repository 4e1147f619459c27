/**
 * Runs reference solutions on macOS and Windows: one short drill each by default. `PLATFORM_DRILLS=all` runs all
 * drills; `PLATFORM_DRILLS=learner,nospace` runs the named ones.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { leaveToNightly } from "../nightly.ts";
import { skipReason, Laptop, systems } from "./systems.ts";

const all = readdirSync(join(import.meta.dirname, "../../resources/drills")).filter((name) => name !== "README.md");
/** The first writes each host's addresses explicitly; the second installs programs and enables a unit. */
const SHORT: Readonly<Record<string, string>> = { darwin: "ha-from-empty", win32: "install-from-scratch" };

describe.skipIf(skipReason !== "").each(systems)("drills on $name", ({ platform }) => {
  const wanted = process.env.PLATFORM_DRILLS ?? SHORT[platform]!;
  let laptop: Laptop;
  beforeAll(() => void (laptop = new Laptop(platform)));
  afterAll(() => laptop.remove());

  if (wanted !== "all") leaveToNightly("platform-drills", "the other drills");

  it.concurrent.each(wanted === "all" ? all : wanted.split(","))("%s", { timeout: 1_200_000 }, async (name) => {
    const out = await laptop.run(
      "quorum-lab",
      "drill",
      "run",
      name,
      "--seed",
      "1",
      "--solution",
      "reference",
      "--json",
    );
    expect(JSON.parse(out.trim().split("\n").at(-1)!)).toMatchObject({ drill: name, passed: true });
  });
});
