import { expect, it, onTestFinished } from "vitest";
import { runScript } from "./script-runner.ts";
import { CapturingTerminal } from "./terminal.ts";
import { smallWorld } from "./testing/small-world.ts";

it.each([
  ["# first\n\necho $LINENO\nif true; then\n  echo $LINENO\nfi\necho $LINENO", "3\n5\n7\n", 0],
  ["trap 'echo told' USR1\nkill -USR1 $$\necho on", "told\non\n", 0],
  ["trap 'echo cleaned up' EXIT\nkill $$\necho on", "cleaned up\n", 143],
  ["trap 'echo cleaned up' EXIT\nexec > >(sed 's/^/log: /')\necho on", "log: on\nlog: cleaned up\n", 0],
  ["alias ec='echo a \\\n  b'\nec", "a b\n", 0],
  ["f() {\n  # says it\n\n  echo said\n}\nf", "said\n", 0],
  ["trap 'echo cleaned up' EXIT\nset -u\necho $BACKUP_DIR\necho on", "cleaned up\n", 1],
  [": ${ENDPOINTS:?}\necho on", "", 1],
  ["set -e\necho first\nif true; do\necho on\nfi", "first\n", 2],
  ["(exit 2)\necho on", "on\n", 0],
  ["shopt -s lastpipe\necho a | read -r word\necho $word", "a\n", 0],
  ["alias say='echo said'\neval say", "said\n", 0],
])("quorum-lab sh runs %j as bash would", async (script, out, code) => {
  const [world, terminal] = [smallWorld(), new CapturingTerminal()];
  onTestFinished(() => world.remove());
  const status = await runScript(script, { world, host: world.host("m1")!, terminal }, new AbortController().signal);
  expect([terminal.stdout.toString(), status]).toEqual([out, code]);
});

it("quorum-lab sh continues after prose, as in a pasted documentation page", async () => {
  const [world, terminal] = [smallWorld(), new CapturingTerminal()];
  onTestFinished(() => world.remove());
  const status = await runScript(
    "78 lines (38 loc)\necho on",
    { world, host: world.host("m1")!, terminal },
    new AbortController().signal,
  );
  expect([terminal.stdout.toString(), terminal.stderr.toString(), status]).toEqual([
    "on\n",
    "bash: syntax error near unexpected token `('\n",
    0,
  ]);
});
