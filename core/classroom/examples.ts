/** The working examples that `drill new`, `lesson new` and `class new` write. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { MATERIAL_NAME } from "../contract/classroom/state.ts";
import { exampleLesson } from "../lessons/example.ts";
import { ClassError } from "./manifest.ts";

/** Texts by their paths. */
type Files = ReadonlyMap<string, string>;

/** Never overwrites a file. @param example receives the directory's name @throws ClassError, or a system error */
export function writeExample(directory: string, example: (name: string) => Files): void {
  const name = basename(resolve(directory));
  if (!MATERIAL_NAME.test(name))
    throw new ClassError(`${name}: a name must have up to 64 lowercase letters, digits and dashes`);
  if (existsSync(directory) && readdirSync(directory).length > 0) throw new ClassError(`${directory} already exists`);
  for (const [file, text] of example(name)) {
    mkdirSync(dirname(join(directory, file)), { recursive: true });
    writeFileSync(join(directory, file), text, { flag: "wx" });
  }
}

export function writeExampleClass(directory: string): void {
  const under = (path: string, files: Files): [string, string][] =>
    [...files].map(([file, text]) => [`${path}/${file}`, text]);
  writeExample(directory, (name) => {
    const prefix = name.slice(0, 56);
    return new Map([
      ["class.yaml", classSettings(name)],
      ...under(`lessons/${prefix}-lesson`, exampleLesson(`${prefix}-lesson`)),
      ...under(`drills/${prefix}-drill`, exampleDrill()),
    ]);
  });
  mkdirSync(join(directory, "labs"));
}

const classSettings = (
  name: string,
): string => `# A newer file with the same name replaces the class on a learner's computer.
name: ${name}
title: My class
description: Take the lesson, solve the drill, and hand in your results.
# Optional: an exam code, or the settings for one. from is class or built-in.
exam: {from: class, tasks: 1}
`;

export const exampleDrill = (): Files => new Map(Object.entries(DRILL));

const DRILL = {
  "drill.md": `---
title: Correct a setting
level: 1
topic: troubleshooting
minutes: 3
version: 2
needs: {hosts: 1, members: 1}
writes: 0
# Each attempt gets its own values. They are replaced in every file of the drill.
vars:
  replicas: {from: 2, to: 9}
---
## Why
Applications keep their settings in etcd. You must be able to correct one key without touching the others.

## Task
The shop is down, because its key \`/shop/replicas\` was set to 0.

1. Set \`/shop/replicas\` to \`{{replicas}}\`.
2. Keep all keys under \`/shop/prices/\`.

## Hints
1. \`etcdctl get --prefix /shop/\` shows the shop's keys.
2. \`etcdctl put KEY VALUE\` replaces the value of a key.

## Cause
\`/shop/replicas\` was 0 instead of {{replicas}}.

## Debrief
A put replaces the value of one key and creates a new revision. There is no need to delete anything first.

## Links
- https://etcd.io/docs/v3.6/dev-guide/interacting_v3/
`,
  "setup.sh": `# Runs once the cluster is healthy. Afterward, at least one check must fail.
etcdctl put /shop/prices/apple 3
etcdctl put /shop/prices/pear 4
etcdctl put /shop/replicas 0
drill mark start /shop/prices/
`,
  "checks.yaml": `# Each check has an ID, a name and one kind. Checks inspect the running system, not the learner's commands.
- id: replicas
  name: The shop has its replicas again
  key: {key: /shop/replicas, value: "{{replicas}}"}
- id: prices
  name: The prices are unchanged
  keys: {prefix: /shop/prices/, same-as: "@start"}
`,
  "reference.sh": `# Look at the shop's keys before you change one.
etcdctl get --prefix /shop/
# A put replaces the value.
etcdctl put /shop/replicas {{replicas}}
`,
  "wrong-1.sh": `# title: The old settings must be deleted first
# fails: prices because /missing/
# costs: Deleting by prefix also deletes the prices.
etcdctl del --prefix /shop/
etcdctl put /shop/replicas {{replicas}}
`,
};
