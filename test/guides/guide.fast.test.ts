import { describe, expect, it } from "vitest";
import { followGuide } from "./guide.ts";
import { matches } from "./transcript.ts";

const page = (...lines: string[]): string => ["Text.", "```console", ...lines, "```", "More text.", ""].join("\n");

describe.skipIf(process.platform === "win32")("following a guide (needs bash)", () => {
  it("leaves a correct page unchanged, and keeps the shell's state between blocks", async () => {
    const correct =
      page("$ mkdir a && cd a && word=hello", "$ cat > file <<EOF", "$word", "EOF") +
      "```sh\nfalse\n```\n" +
      page("$ pwd; cat \\", "    file >&2; false", "/home/you/a", "hello", "$ echo $?", "1");
    expect(await followGuide(correct)).toBe(correct);
  });

  it("replaces output that is out of date, so that the comparison with the page fails", async () => {
    expect(await followGuide(page("$ echo 3 keys", "2 keys", "$ echo new"))).toBe(
      page("$ echo 3 keys", "3 keys", "$ echo new", "new"),
    );
  });

  it("refuses a command that fails, unless the test expects the failure", async () => {
    await expect(followGuide(page("$ false", "..."))).rejects.toThrow("exit code 1 from: false");
    expect(await followGuide(page("$ false"), { failing: /^false$/ })).toBe(page("$ false"));
  });

  it("refuses a page without commands, and a prompt that nothing runs", async () => {
    await expect(followGuide("Text.")).rejects.toThrow("no console block");
    await expect(followGuide(page("m1$ true"))).rejects.toThrow("the prompt m1$");
  });
});

it.each([
  ["at 2027-01-03 01:19:19 ±31s", "at 2031-12-24 23:00:01 ±3s", true],
  ["8e9e05c52164694d  took 1.5ms", "91bc3c398fb3c14 took 2m3s", true],
  ["http://127.0.0.1:40001", "http://127.0.0.1:39999", true],
  ["http://127.0.0.1:2379", "http://127.0.0.1:2380", false],
  ["revision 7", "revision 8", false],
  ["a\n...\nd", "a\nb\nc\nd", true],
  ["a\n...", "a", true],
  ["...\nc\n...\nb", "a\nb\nc", false],
  ["a", "a\nb", false],
  ["a\nb", "a", false],
])("whether %j may be shown for %j: %s", (shown, real, expected) => {
  expect(matches(shown.split("\n"), real.split("\n"))).toBe(expected);
});

it("tolerates what a guide declares as varying", () => {
  expect(matches(["revision 7"], ["revision 8"], [/(?<=revision )\d+/])).toBe(true);
});
