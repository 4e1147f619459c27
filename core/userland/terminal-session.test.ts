import { afterEach, describe, expect, it } from "vitest";
import { kubectl } from "../programs/kubectl/index.ts";
import type { Program } from "../programs/program.ts";
import { INPUT_CHARS_MAX, inputParts } from "../contract/terminals/input.ts";
import { Screen } from "./testing/screen.ts";
import { runLines, type SmallWorld, smallWorld } from "./testing/small-world.ts";
import { TerminalSession } from "./terminal-session.ts";

const opened: { world: SmallWorld; session: TerminalSession }[] = [];
afterEach(async () => {
  for (const { world, session } of opened.splice(0)) {
    await session.close();
    world.remove();
  }
});

function open(programs: Readonly<Record<string, Program>> = {}) {
  const world = smallWorld(programs);
  let out = "";
  let code: number | undefined;
  const session = new TerminalSession({
    world,
    host: world.host("m1")!,
    columns: 80,
    rows: 24,
    onOutput: (data) => (out += data),
    onEnd: (status) => (code = status),
  });
  opened.push({ world, session });
  session.start();
  const plain = (): string =>
    out
      .replace(/\x1b\[[?0-9;]*[a-zA-Z]/g, "")
      .replace(/\r\n/g, "\n")
      .replace(/\r/g, "");
  return { world, session, plain, code: () => code, ansi: () => out };
}

const PROMPT = "root@m1:~# ";

describe("a terminal", () => {
  it("shows a prompt, runs a line and prompts again", async () => {
    const { session, plain, ansi } = open();
    expect(plain()).toBe(PROMPT);
    expect(ansi()).toContain("\x1b[32mroot@m1\x1b[0m:\x1b[34m~\x1b[0m# ");
    session.write("cd /etc\r");
    await expect.poll(plain).toContain("root@m1:/etc# ");
    session.write("echo hi\r");
    await expect.poll(plain).toMatch(/echo hi\nhi\nroot@m1:\/etc# $/);
  });
  it("accepts a paste of several lines joined by backslashes", async () => {
    const { session, plain, world } = open();
    session.write("\x1b[200~etcdctl get a \\\n  --prefix\n\x1b[201~");
    await expect.poll(plain).toContain("> ");
    session.write("\r");
    await expect.poll(() => world.calls).toEqual(["etcdctl get a --prefix"]);
  });
  it("runs typed-ahead lines in order", async () => {
    const { session, plain } = open();
    session.write("echo one\recho two\r");
    await expect.poll(plain).toMatch(/one\n[^]*two\n[^]*# $/);
  });
  it("echoes lines typed during a command, and shows them again at their prompt", async () => {
    let finish: ((code: number) => void) | undefined;
    const { session, plain, ansi } = open({ etcdctl: () => new Promise((resolve) => (finish = resolve)) });
    session.write("etcdctl watch a\r");
    await expect.poll(() => finish).toBeDefined();
    for (const key of "echo one\r\recho two\recho three\recho fo") session.write(key);
    finish!(0);
    await expect.poll(plain).toMatch(/# echo fo$/);
    const screen = new Screen(80);
    screen.write(ansi());
    const typed = ["echo one", "", "echo two", "echo three"];
    const run = [
      `${PROMPT}echo one`,
      "one",
      PROMPT,
      `${PROMPT}echo two`,
      "two",
      `${PROMPT}echo three`,
      "three",
      `${PROMPT}echo fo`,
    ];
    expect(screen.text().split("\n")).toEqual([`${PROMPT}etcdctl watch a`, ...typed, ...run]);
  });
  it("keeps the order of many lines that arrive at once, and mixes none into the output", async () => {
    const { session, plain } = open();
    const numbers = Array.from({ length: 50 }, (_, at) => at);
    session.write(numbers.map((number) => `echo ${number}\r`).join(""));
    await expect.poll(plain).toMatch(/\n49\n.*# $/);
    expect(plain().match(/^(?!root@).+$/gm)).toEqual(numbers.map(String));
  });
  it("gives a program a whole multi-chunk paste, and the Ctrl-D after it", async () => {
    const { session, plain, world } = open();
    const text = `${"x".repeat(INPUT_CHARS_MAX - 1)}🙂\r${`${"y".repeat(99)}\r`.repeat(15_000)}`;
    session.write("cat > /tmp/big\r");
    await expect.poll(plain).toMatch(/big\n$/);
    const parts = inputParts(`${text}\x04`);
    expect(parts.map((part) => part.length <= INPUT_CHARS_MAX && Buffer.from(part).toString() === part)).toEqual(
      Array<boolean>(7).fill(true),
    );
    for (const part of parts) session.write(part);
    await expect.poll(() => plain().slice(-PROMPT.length), { timeout: 60_000 }).toBe(PROMPT);
    expect((await runLines(world, "wc -c < /tmp/big")).out).toBe(`${Buffer.byteLength(text)}\n`);
  }, 70_000);
  it("accepts a multi-chunk bracketed paste at the prompt", async () => {
    const { session, plain } = open();
    const text = `é${`\t${"z".repeat(98)}\r`.repeat(3000)}`;
    for (const part of inputParts(`\x1b[200~wc -c <<EOF\r${text}EOF\x1b[201~\r`)) session.write(part);
    await expect.poll(() => plain().slice(-40), { timeout: 60_000 }).toContain(`\n${Buffer.byteLength(text)}\n`);
  }, 70_000);
  it("suggests the closest name for an unknown command, except in scripts", async () => {
    const { session, plain } = open();
    session.write("netcat m2 2379; etcdclt get a | cat; bash -c podman; zzzzzz; echo end\r");
    await expect.poll(plain).toMatch(/\nend\n/);
    expect(plain()).toContain(
      "bash: netcat: command not found\nlab: netcat is not available in the lab; the closest alternative is nc\n" +
        "bash: line 1: etcdclt: command not found\nlab: did you mean etcdctl?\n" +
        "bash: line 1: podman: command not found\nbash: zzzzzz: command not found\nend\n",
    );
  });
  it("opens a second shell with su, and returns from it", async () => {
    const { session, plain } = open();
    session.write("cd /etc; su -\r");
    await expect.poll(plain).toMatch(/su -\nroot@m1:~# $/);
    session.write("exit\r");
    await expect.poll(plain).toMatch(/exit\nroot@m1:\/etc# $/);
  });
  it("interrupts a command with Ctrl-C, and shows ^C", async () => {
    const { session, plain } = open({
      etcdctl: (io) => new Promise((resolve) => io.signal.addEventListener("abort", () => resolve(1))),
    });
    session.write("etcdctl watch a\r");
    await expect.poll(plain).toMatch(/watch a\n$/);
    session.write("\x03");
    await expect.poll(plain).toMatch(/\^C\nroot@m1:~# $/);
    session.write("echo $?\r");
    await expect.poll(plain).toContain("130\n");
  });
  it("jq prints each watch event as it arrives, in color, until Ctrl-C", async () => {
    let write: (text: string) => void = () => undefined;
    const { session, plain, ansi } = open({
      etcdctl: (io) => {
        write = (text) => io.stdout.write(text);
        write('{"key":"a"}\n{"key":');
        return new Promise((resolve) => io.signal.addEventListener("abort", () => resolve(1)));
      },
    });
    session.write("etcdctl watch a -w json | jq .key\r");
    await expect.poll(plain).toMatch(/\n"a"\n$/);
    write('"b"}\n');
    await expect.poll(plain).toMatch(/\n"a"\n"b"\n$/);
    expect(ansi()).toContain('\x1b[0;32m"b"');
    session.write("\x03");
    await expect.poll(plain).toMatch(/\^C\nroot@m1:~# $/);
    session.write("jq -n 'last(range(1e12))'\r");
    await expect.poll(plain).toMatch(/1e12\)\)'\n$/);
    session.write("\x03");
    await expect.poll(plain).toMatch(/'\n\^C\nroot@m1:~# $/);
  });
  it("echoes typed input and passes it to the program", async () => {
    const talk: Program = async (io) => {
      for await (const chunk of io.stdin) io.stdout.write(`got ${chunk.toString()}`);
      return 0;
    };
    const { session, plain } = open({ etcdctl: talk });
    session.write("etcdctl txn -i\r");
    await expect.poll(plain).toMatch(/txn -i\n$/);
    session.write("hello\r");
    await expect.poll(plain).toContain("hello\ngot hello\n");
    session.write("\x04");
    await expect.poll(plain).toMatch(/got hello\nroot@m1:~# $/);
  });
  it("writes a file with cat and Ctrl-D", async () => {
    const { session, plain } = open();
    session.write("cat > note\r");
    await expect.poll(plain).toMatch(/note\n$/);
    session.write("a line\r\x04");
    await expect.poll(plain).toMatch(/root@m1:~# $/);
    session.write("cat note\r");
    await expect.poll(plain).toMatch(/cat note\na line\nroot/);
  });
  it("connects to another host, returns, and exits on Ctrl-D", async () => {
    const { session, plain, code } = open();
    session.write("ssh m2\r");
    await expect.poll(plain).toContain("root@m2:~# ");
    session.write("hostname; exit\r");
    await expect.poll(plain).toMatch(/m2\n[^]*root@m1:~# $/);
    session.write("\x04");
    await expect.poll(code).toBe(0);
  });
  it("marks the lab's remarks", async () => {
    const { session, ansi } = open();
    session.write("etcdctl get / --prefix -keys-only\r");
    await expect.poll(ansi).toContain("\x1b[2mlab: interpreted as --keys-only");
  });
  it("completes commands, subcommands, hosts, files and keys", async () => {
    const { session, plain } = open();
    for (const [typed, whole] of [
      ["etcdc\t", "etcdctl "],
      ["etcdctl endp\t", "etcdctl endpoint "],
      ["etcdctl get k\t", "etcdctl get key1 "],
      ["ssh m3\t", "ssh m3 "],
      ["bbolt sur\trev\t", "bbolt surgery revert-meta-page "],
      ["systemctl restart kube\t", "systemctl restart kube-apiserver "],
      ["ls /var/li\t", "ls /var/lib/"],
      ["echo a; upti\t", "echo a; uptime "],
    ] as const) {
      session.write(typed);
      await expect.poll(plain, { timeout: 5000 }).toMatch(new RegExp(`# ${whole.replaceAll("/", "\\/")}$`));
      session.write("\x15");
    }
  });
  it.each([
    ["typed", (lines: string) => lines],
    ["in ~/.bashrc", (lines: string) => `echo '${lines}' >> ~/.bashrc; ssh m1`],
  ])(
    "completes kubectl's aliases after the usual setup lines, %s",
    async (_, enter) => {
      const { session, plain } = open({ kubectl });
      const lines = [
        "source <(kubectl completion bash)",
        "alias k=kubectl kc=kubectl",
        "complete -F __start_kubectl k",
        "complete -o default -F __start_kubectl kc",
      ];
      session.write(`${enter(lines.join("; "))}\r`);
      await expect.poll(plain, { timeout: 30_000 }).toMatch(/\nroot@m1:~# $/);
      session.write("type -t __start_kubectl; complete -p k kc\r");
      await expect.poll(plain, { timeout: 30_000 }).toContain(`\nfunction\n${lines[2]!}\n${lines[3]!}\n${PROMPT}`);
      expect(plain()).not.toMatch(/bash: |error/);
      for (const name of ["k", "kc"]) {
        session.write(`${name} rollo\tund\t`);
        await expect.poll(plain, { timeout: 30_000 }).toMatch(new RegExp(`# ${name} rollout undo $`));
        session.write("\x15");
      }
    },
    120_000,
  );
  it("puts the output of a background job above the prompt", async () => {
    let letGo = (): void => undefined;
    const slow: Program = async (io) => {
      await new Promise<void>((resolve) => (letGo = resolve));
      io.stdout.write("late\n");
      return 0;
    };
    const { session, plain } = open({ etcdctl: slow });
    session.write("etcdctl watch a &\r");
    await expect.poll(plain).toMatch(/\[1\] \d+\nroot@m1:~# $/);
    session.write("echo");
    await expect.poll(plain).toMatch(/echo$/);
    letGo();
    await expect.poll(plain).toMatch(/late\nroot@m1:~# echo$/);
  });
});

describe("jobs at a terminal", () => {
  function sitting(programs: Readonly<Record<string, Program>> = {}) {
    const { session, plain, world } = open(programs);
    /** Waits for the expected output of the keys, and then for the prompt unless a program keeps running. */
    const type = async (keys: string, shows: string, prompts = true): Promise<void> => {
      const before = plain().length;
      session.write(keys);
      await expect.poll(() => plain().slice(before), { interval: 5 }).toContain(prompts ? shows + PROMPT : shows);
    };
    return { type, plain, world };
  }

  it("Ctrl-Z pauses a program's output, bg resumes it, and after fg it receives Ctrl-C", async () => {
    let say = (_text: string): void => undefined;
    const { type, plain, world } = sitting({
      etcdctl: (io) => {
        (say = (text) => io.stdout.write(text))("begun\n");
        return new Promise((resolve) => io.signal.addEventListener("abort", () => resolve(0)));
      },
    });
    await type("etcdctl watch a | cat\r", "begun\n", false);
    await type("\x1a", "^Z\n[1]+  Stopped                 etcdctl watch a | cat\n");
    say("news\n");
    await type("echo $?; jobs -r\r", "148\n");
    expect(plain()).not.toContain("news");
    expect((await runLines(world, "ps -o stat= -p $(pgrep etcdctl)")).out).toBe("T\n");
    await type("bg\r", "[1]+ etcdctl watch a | cat &\n", false);
    await expect.poll(plain).toMatch(/news\n[^]*# $/);
    await type("fg 1\r", "etcdctl watch a | cat\n", false);
    await type("\x03", "^C\n");
    await type("jobs | wc -l\r", "\n0\n");
  });

  it("a stopped reader releases the terminal, stops again in the background, and keeps its files", async () => {
    const { type } = sitting();
    await type("tee /tmp/copy 2> /dev/null\r", "\n", false);
    await type("one\r", "one\none\n", false);
    await type("\x1a", "Stopped                 tee /tmp/copy 2> /dev/null\n");
    await type("bg; wait %1; echo $?\r", "149\n[1]+  Stopped                 tee /tmp/copy 2> /dev/null\n");
    await type("read word; echo got $word\rmine\r", "got mine\n");
    await type("fg\r", "null\n", false);
    await type("two\r\x04", "two\ntwo\n");
    await type("cat /tmp/copy\r", "one\ntwo\n");
  });

  it("Ctrl-Z aborts a loop, and signals from kill act like their keys", async () => {
    const { type } = sitting();
    await type("while :; do sh -c 'echo round; sleep 100'; done\r", "\nround\n", false);
    await type("\x1a", "[1]+  Stopped                 sh -c 'echo round; sleep 100'\n");
    await type("kill -CONT %1; jobs\r", "[1]+  Running                 sh -c 'echo round; sleep 100' &\n");
    await type("pkill -STOP -f round\r", "[1]+  Stopped                 sh -c 'echo round; sleep 100'\n");
    await type("kill $(jobs -p); wait %1; echo $?\r", "143\n");
  });
});
