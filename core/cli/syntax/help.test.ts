import { expect, it } from "vitest";
import { COMMANDS, TOP_LEVEL } from "./commands/index.ts";
import { helpText } from "./help.ts";

it("fits the main help and the next prompt on a screen of 24 lines, and lists every command", () => {
  const text = helpText(undefined);
  expect(text.split("\n").length).toBeLessThanOrEqual(24);
  for (const { name } of TOP_LEVEL) expect(text).toContain(`\n  ${name} `);
});

it("keeps every help within 80 columns", () => {
  const lines = [undefined, ...TOP_LEVEL, ...COMMANDS].flatMap((topic) => helpText(topic).split("\n"));
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

it.each(COMMANDS)("shows the options and an example of $name", (command) => {
  const text = helpText(command).replace(/\s+/g, " ");
  for (const [name, { help }] of Object.entries(command.options)) {
    expect(text).toContain(`--${name} `);
    expect(text).toContain(help.replace(/\s+/g, " "));
  }
  expect(text).toContain(`Examples: quorum-lab ${command.name}`);
});
