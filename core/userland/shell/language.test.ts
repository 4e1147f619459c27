import { afterAll, describe, expect, it } from "vitest";
import type { Program } from "../../programs/program.ts";
import { ShellSession } from "../shell-session.ts";
import { CapturingTerminal } from "../terminal.ts";
import { runLines, smallWorld } from "../testing/small-world.ts";
import { commandsOf, readSource } from "./syntax.ts";

const world = smallWorld();
afterAll(() => world.remove());

describe("state between commands", () => {
  it("keeps variables, arrays, exports, functions, aliases, options and the working directory", async () => {
    const ran = await runLines(
      world,
      "x=5; arr=(1 '2 3'); export Y=\"q 'w\"",
      'f() { echo "f $1"; }',
      "alias hi='echo hello'",
      "cd /etc",
      'echo $x "${arr[1]}" "$Y"; f a; hi there; pwd',
      "bash -c 'echo child $Y'",
      "cd - > /dev/null; pwd",
      "set -- 1 '2 3'",
      'echo "$# $2"',
    );
    expect(ran.err).toBe("");
    expect(ran.out).toBe("5 2 3 q 'w\nf a\nhello there\n/etc\nchild q 'w\n/root\n2 2 3\n");
  });
  it("returns through the directory stack", async () => {
    const ran = await runLines(
      world,
      "pushd /etc > /dev/null",
      "pushd /tmp",
      "popd",
      "pwd; cd /var; dirs",
      "popd > /dev/null; pwd",
      "popd; cd -",
      "mkdir /tmp/gone; pushd /tmp/gone > /dev/null; pushd /etc > /dev/null; rmdir /tmp/gone",
      "pwd",
    );
    expect(ran).toMatchObject({
      out: "/tmp /etc ~\n/etc ~\n/etc\n/var ~\n/root\n/var\n/etc\n",
      err: "bash: popd: directory stack empty\n",
    });
  });
  it("splits an expanded command name into several words", async () => {
    const ran = await runLines(
      world,
      'say="echo a"; $say "b  c"; x=1 $say | cat',
      'all() { "$@"; }; all echo "d  e"; all false; echo $?; all; echo $?',
      "all cd /etc; pwd; all export Z=1; echo $Z",
      'list=(echo f); "${list[@]}" g; "${list[0]}" h; $(echo echo) i',
      "bash -c '\"$@\"' name echo 'j  k'",
      "$nothing; echo $?",
    );
    expect(ran.err).toBe("");
    expect(ran.out).toBe("a b  c\na\nd  e\n1\n0\n/etc\n1\nf g\nh\ni\nj  k\n0\n");
  });
  it("preserves $? and uses it for && and ||", async () => {
    expect(
      (
        await runLines(
          world,
          "false",
          "echo $?",
          "true && echo yes || echo no",
          "ls /nosuch 2> /dev/null || echo failed",
        )
      ).out,
    ).toBe("1\nyes\nfailed\n");
  });
  it("forgets unset functions and a subshell's variables", async () => {
    const ran = await runLines(world, "f() { echo f; }; x=1", "unset -f f", "(x=2; cd /tmp)", "f; echo $x; pwd");
    expect(ran.out).toBe("1\n/root\n");
    expect(ran.err).toContain("f: command not found");
  });
  it("exits on exit with its code, and on a failure under set -e", async () => {
    expect(await runLines(world, "echo a; exit 7", "echo never")).toMatchObject({ out: "a\n", code: 7 });
    expect(await runLines(world, "set -e", "false || echo kept", "false", "echo never")).toMatchObject({
      out: "kept\n",
      code: 1,
    });
  });
  it("records the exit code of each pipeline stage", async () => {
    expect((await runLines(world, "false | (exit 3) | true", 'echo "$? ${PIPESTATUS[*]}"')).out).toBe("0 1 3 0\n");
  });
  it("does not exit on an exit inside a subshell or a pipeline", async () => {
    expect((await runLines(world, "(exit 3); echo $?", "exit 4 | cat", "echo on")).out).toBe("3\non\n");
  });
  it("checks a script's syntax with bash -n, without running it", async () => {
    const ran = await runLines(
      world,
      "printf 'if true; then\\n echo no\\n' > /tmp/half; bash -n /tmp/half; echo $?; printf 'echo no\\n' > /tmp/half; bash -n /tmp/half; echo $?",
    );
    expect(ran).toMatchObject({ out: "2\n0\n", err: "/tmp/half: line 3: syntax error: unexpected end of file\n" });
  });
  it("reports a syntax error and continues", async () => {
    const ran = await runLines(world, "fi", "echo $?");
    expect(ran.err).toContain("syntax error near unexpected token `fi'");
    expect(ran.out).toBe("2\n");
  });
});

describe("command substitution in arithmetic", () => {
  it.each([
    ['echo $(( $(date -d "2026-01-02 03:08" +%s) - $(date -d "2026-01-02 02:08" +%s) ))', "3600\n"],
    ['x="a  b"; f() { echo "$x" | wc -c; }; echo $(( $(f) + $(echo "$x)" | wc -c) )) "$(( `f` * 2 ))"', "11 10\n"],
    [
      "echo $(( $(echo 1+2) * 2 )); m=08; echo $(( 10#$m + 10#$(echo 09) )); (( 10#${m} > 7 )) && echo later",
      "5\n17\nlater\n",
    ],
    [
      'list=(a b c); echo "${list[$(( ${#list[@]} - 1 ))]}" ${list[$(echo 1)]}; list[$((1 + 1))]=z; echo "${list[*]}"',
      "c b\na b z\n",
    ],
    ['n=0; while (( $(echo "$n") < 2 )); do n=$((n + 1)); done; bash -c "echo \\$(( \\$(echo $n) + 1 ))"', "3\n"],
    ['[[ "$(echo "a  b")" == "a  b" ]] && cat <<< "$(echo "c  d") $((1 + $(echo "1 2" | wc -w)))"', "c  d 3\n"],
    ["echo $(( $(if) + 1 ))", "1\n"],
  ])("%s", async (line, out) => expect((await runLines(world, line)).out).toBe(out));
});

describe("eval and source", () => {
  it("set variables and functions, except inside a pipeline", async () => {
    const file = String.raw`printf 'x=$(echo "a  b" | wc -c)\nf() { echo "f $x $1"; }\n[ $# = 0 ] || return 4\n' > /tmp/s.sh`;
    const ran = await runLines(
      world,
      file,
      ". /tmp/s.sh",
      "f 1",
      "source /tmp/s.sh a; echo $?",
      "eval 'y=$(echo b | tr b c); g() { f \"$y\"; }'",
      "g",
      "source <(echo 'z=$(g)'); echo \"<$z>\"",
    );
    expect(ran).toEqual({ out: "f 5 1\n4\nf 5 c\n<f 5 c>\n", err: "", code: 0 });
  });
  it("can exit the shell, and report missing files and syntax errors", async () => {
    const ran = await runLines(world, ". ./none", "eval 'echo \"a'", "eval 'exit 3'", "echo never");
    expect(ran).toMatchObject({ out: "", code: 3 });
    expect(ran.err).toMatch(/none: No such file.*\n.*unexpected/);
  });
});

describe("64-bit IDs", () => {
  it("keep their precision in jq", async () => {
    const members = '{"members":[{"ID":10999839998388888571,"name":"m2: 10999839998388888571"},{"ID":5}]}';
    const ran = await runLines(
      world,
      `echo '${members}' > /tmp/ids; jq -c . < /tmp/ids; cat /tmp/ids | jq '.members[0] | .ID, "\\(.ID) \\(.name)"'`,
      "x=$(cat /tmp/ids | jq -r '.members[].ID'); echo $x",
    );
    const files = await runLines(
      world,
      "jq -r '.members[0].ID' /tmp/ids",
      "jq -cs --arg a b '[.[].members[0].ID, $a]' /tmp/ids /tmp/ids",
      "jq . /tmp/none",
    );
    expect(files).toMatchObject({
      out: '10999839998388888571\n[10999839998388888571,10999839998388888571,"b"]\n',
      code: 2,
    });
    expect(ran).toEqual({
      out: `${members}\n10999839998388888571\n"10999839998388888571 m2: 10999839998388888571"\n10999839998388888571 5\n`,
      err: "",
      code: 0,
    });
  });
});

describe("command line semantics", () => {
  it.each([
    ['x=5; echo ${x}px "${x}_a"; f() { echo "${1}st${x}"; }', "5px 5_a\n", "f 1", "1st5\n"],
    ["cat <<< $'a\nb $x'; { echo c & }; wait", "a\nb $x\nc\n", "{ echo d; sleep 0 & }", "d\n"],
  ])("%s", async (line, out, next, nextOut) => expect((await runLines(world, line, next)).out).toBe(out + nextOut));
  it("are preserved by wrapper commands, with their streams and variables", async () => {
    const ran = await runLines(
      world,
      'echo a | sudo tee /tmp/b | tr a c; sudo cat /tmp/b | tr a d; x=$(sudo cat /tmp/b); echo "<$x>"',
      "export Y=1; env A=2 sh -c 'echo $A$Y'; env -i A=3 | tr A B; sudo A=4 sh -c 'echo $A'",
    );
    expect(ran).toEqual({ out: "c\nd\n<a>\n21\nB=3\n4\n", err: "", code: 0 });
  });
});

describe("streams", () => {
  it("redirects one stream to the other", async () => {
    const ran = await runLines(
      world,
      "echo a >&2; echo b",
      "ls /none 2>&1",
      "f() { echo c >&2; echo d; }; f; f >&2; f 2>&1",
      "if true; then echo e; fi >&2; etcdctl x >&2; (etcdctl y)",
      "bash -c 'echo g; echo h >&2' >&2; bash -c 'echo i; echo j >&2' 2>&1",
    );
    expect(ran.out.replace(/ +/g, " ")).toBe(
      "b\nls: cannot access '/none': No such file or directory\nd\nc\nd\netcdctl ran\ni\nj\n",
    );
    expect(ran.err.replace(/ +/g, " ")).toBe("a\nc\nc\nd\ne\netcdctl ran\ng\nh\n");
  });
  it("sends output to pipes, files and substitutions in order", async () => {
    const ran = await runLines(
      world,
      "etcdctl get a | tr a-z A-Z",
      "etcdctl get b > /tmp/out 2>&1; cat /tmp/out",
      'x=$(etcdctl get c); echo "<$x>"',
      "for i in 1 2; do etcdctl $i; echo $i; done | tac",
      "{ etcdctl x; echo y; } > /tmp/group; wc -l < /tmp/group",
    );
    expect(ran.out.replace(/ +/g, " ")).toBe(
      "ETCDCTL RAN\netcdctl ran\n<etcdctl ran>\n2\netcdctl ran\n1\netcdctl ran\n2\n",
    );
  });
  it("expands command substitutions in a case statement", async () => {
    expect(
      (
        await runLines(
          world,
          "case http://m1:2379 in *$(hostname)*) echo here ;; *) echo elsewhere ;; esac",
          "case http://m2:2379 in *$(hostname)*) echo here ;; *) echo elsewhere ;; esac",
        )
      ).out,
    ).toBe("here\nelsewhere\n");
  });
  it("reads here-documents, also before a pipe or a redirection", async () => {
    const ran = await runLines(
      world,
      "x=5",
      "cat <<EOF > /tmp/here\na $x 'q' \"w\" \\$x\nEOF",
      "cat /tmp/here",
      "cat <<'EOF' | tr a b\naa $x '\nEOF",
      "cat <<-EOF\n\t\ttabbed\n\tEOF",
      "cat <<EOF\nEOF",
    );
    expect(ran.out).toBe("a 5 'q' \"w\" $x\nbb $x '\ntabbed\n");
  });
  it("passes binary data to a program's stdin", async () => {
    const seen: Buffer[] = [];
    const reader: Program = async (io) => {
      for await (const chunk of io.stdin) seen.push(chunk);
      return 0;
    };
    const own = smallWorld({ etcdctl: reader });
    await runLines(own, "printf 'a\\nb' | etcdctl put k", "etcdctl put k <<< 'ü'", "etcdctl put k");
    own.remove();
    expect(Buffer.concat(seen).toString()).toBe("a\nbü\n");
  });
  it("passes a process substitution to a program as a file, and keeps binary output when stderr is discarded", async () => {
    const ran = await runLines(
      world,
      "cmp <(echo a) <(echo a); echo $?; echo //4= | base64 -d > /tmp/bytes; dd if=/tmp/bytes 2>/dev/null | xxd -p",
      "cmp a 2>/tmp/why; cat /tmp/why",
    );
    expect(ran).toEqual({ out: "0\nfffe\ncmp: a: No such file or directory\n", err: "", code: 0 });
  });
  it("shows a program's output while it still runs", async () => {
    let letGo = (): void => undefined;
    const slow: Program = async (io) => {
      io.stdout.write("first\n");
      await new Promise<void>((resolve) => (letGo = resolve));
      io.stdout.write("second\n");
      return 0;
    };
    const own = smallWorld({ etcdctl: slow });
    const terminal = new CapturingTerminal();
    const session = new ShellSession({ world: own, host: own.host("m1")!, terminal, interactive: false });
    const done = session.run("etcdctl watch a", new AbortController().signal);
    await expect.poll(() => terminal.stdout.toString()).toBe("first\n");
    letGo();
    expect(await done).toBe(0);
    expect(terminal.stdout.toString()).toBe("first\nsecond\n");
    await session.close();
    own.remove();
  });
  it("times a pipeline", async () => {
    const ran = await runLines(world, "time etcdctl get a", "time false || echo failed");
    expect(ran.out).toBe("etcdctl ran\nfailed\n");
    expect(ran.err.match(/^real\t0m0\.\d+s$/gm)).toHaveLength(2);
  });
  it("runs a program by its path", async () => {
    const own = smallWorld();
    expect((await runLines(own, "./etcdctl get 'a b' ''", "cd /; /usr/local/bin/etcdctl x")).out).toBe(
      "etcdctl ran\netcdctl ran\n",
    );
    expect(own.calls).toEqual(["etcdctl get a b ", "etcdctl x"]);
    own.remove();
  });
});

describe("filters after a command that never exits", () => {
  it("print each line as it arrives, and the rest after Ctrl-C", async () => {
    let write: (text: string) => void = () => undefined;
    const watch: Program = (io) =>
      new Promise((resolve) => {
        write = (text) => io.stdout.write(text);
        write("PUT\na\nPU");
        io.signal.addEventListener("abort", () => {
          io.stdout.write("last PUT");
          resolve(1);
        });
      });
    const own = smallWorld({ etcdctl: watch });
    const terminal = new CapturingTerminal();
    const session = new ShellSession({ world: own, host: own.host("m1")!, terminal, interactive: true });
    const stop = new AbortController();
    const done = session.run("etcdctl watch a --prefix | grep PUT | tr P p", stop.signal);
    await expect.poll(() => terminal.stdout.toString()).toBe("pUT\n");
    write("T\nDELETE\n");
    await expect.poll(() => terminal.stdout.toString()).toBe("pUT\npUT\n");
    stop.abort("SIGINT");
    expect(await done).toBe(130);
    expect(terminal.stdout.toString()).toBe("pUT\npUT\nlast pUT\n");
    await session.close();
    own.remove();
  });
});

describe("interruption", () => {
  it("stops a program and its command line with exit code 130", async () => {
    let reason: unknown;
    const waits: Program = (io) =>
      new Promise((resolve) => {
        io.stdout.write("waiting\n");
        io.signal.addEventListener("abort", () => {
          reason = io.signal.reason;
          resolve(1);
        });
      });
    const own = smallWorld({ etcdctl: waits });
    const terminal = new CapturingTerminal();
    const session = new ShellSession({ world: own, host: own.host("m1")!, terminal, interactive: true });
    const stop = new AbortController();
    const done = session.run("etcdctl watch a; echo never", stop.signal);
    await expect.poll(() => terminal.stdout.toString()).toBe("waiting\n");
    stop.abort("SIGINT");
    expect(await done).toBe(130);
    expect(reason).toBe("SIGINT");
    expect(terminal.stdout.toString()).toBe("waiting\n");
    expect(session.ended).toBe(false);
    await session.close();
    own.remove();
  });
  it("by `timeout` keeps the output so far", async () => {
    const own = smallWorld({
      etcdctl: (io) =>
        new Promise(
          (resolve) => (io.stdout.write("PUT\na\n1\n"), io.signal.addEventListener("abort", () => resolve(0))),
        ),
    });
    const ran = await runLines(
      own,
      "timeout 0.2 etcdctl watch a > /tmp/w; echo $?; wc -l < /tmp/w",
      "timeout --preserve-status 0.1 sleep 9; echo $?",
      "X=1; export X; timeout 9 sh -c 'echo $X'; timeout 9 false; echo $?",
      "timeout x y 2> /dev/null; echo $?",
    );
    expect(ran.out).toBe("124\n3\n143\n1\n1\n125\n");
    own.remove();
  });
  it("by `head` stops an infinite writer", async () => {
    const own = smallWorld({
      etcdctl: (io) =>
        new Promise(
          (resolve) => (io.stdout.write("PUT\na\n1\n"), io.signal.addEventListener("abort", () => resolve(0))),
        ),
    });
    expect(
      (await runLines(own, "etcdctl watch a | head -2; echo $?", "etcdctl watch a | grep -v a | head -n 1")).out,
    ).toBe("PUT\na\n0\nPUT\n");
    own.remove();
  });
  it("stops an infinite loop", async () => {
    const session = new ShellSession({
      world,
      host: world.host("m1")!,
      terminal: new CapturingTerminal(),
      interactive: true,
    });
    const stop = new AbortController();
    const done = session.run("while true; do sleep 0.01; done", stop.signal);
    setTimeout(() => stop.abort("SIGINT"), 50);
    expect(await done).toBe(130);
    await session.close();
  });
});

describe("background jobs", () => {
  it("run concurrently, and can be listed, waited for and killed", async () => {
    const waits: Program = (io) => new Promise((resolve) => io.signal.addEventListener("abort", () => resolve(0)));
    const own = smallWorld({ etcdctl: waits });
    const ran = await runLines(own, "etcdctl watch a &", "jobs", "kill %1", "wait %1; echo done $?");
    expect(ran.out).toBe("[1]+  Running                 etcdctl watch a &\ndone 143\n");
    expect((await runLines(own, "(sleep 0.3; echo late) & wait; echo later")).out).toBe("late\nlater\n");
    own.remove();
  });
  it("write to files incrementally, and keep their output when killed", async () => {
    const speaks: Program = (io) => {
      io.stdout.write("out\n");
      io.stderr.write("err\n");
      return new Promise((resolve) => io.signal.addEventListener("abort", () => resolve(0)));
    };
    const own = smallWorld({ etcdctl: speaks });
    const ran = await runLines(
      own,
      "echo before > ~/log; name=log",
      "etcdctl --name x >> ~/$name 2>&1 &",
      "nohup etcdctl > both 2> err &",
      "while true; do echo tick; sleep 0.05; done > ticks &",
      "sleep 0.5; cat log; echo -; cat both; echo -; cat err; echo -; head -2 ticks",
      "kill %1 %2 %3; wait; cat log both | wc -l",
    );
    expect(ran).toMatchObject({ out: "before\nout\nerr\n-\nout\n-\nerr\n-\ntick\ntick\n4\n", err: "" });
    own.remove();
  });
  it("pass their output to a pipe before they time out", async () => {
    const ran = await runLines(
      world,
      "timeout 0.5 sh -c 'echo b; echo a; sleep 3' | sort",
      "timeout 5 echo x | sed s/x/y/ | wc -c",
    );
    expect(ran).toMatchObject({ out: "a\nb\n2\n", err: "" });
  });
  it("apply redirections from left to right, or report the error", async () => {
    const speaks: Program = (io) => {
      io.stdout.write("out\n");
      io.stderr.write("err\n");
      return Promise.resolve(3);
    };
    const own = smallWorld({ etcdctl: speaks });
    const ran = await runLines(
      own,
      "cd /tmp; etcdctl 2>&1 > a; echo $?; cat a",
      "etcdctl > /dev/null; etcdctl &> b; cat b; etcdctl > c >&2; wc -c < c",
      "{ etcdctl; echo after; } > d 2> /dev/null; cat d",
      "etcdctl > /no/such; echo $?; echo a > /no/such || echo no; ls /no",
      "false; sh -c 'echo $1' x $? > e; cat e",
      "LOG=/dev/stderr; etcdctl > $LOG; LOG=/dev/null; etcdctl &> $LOG",
      "x=$(etcdctl 2> /dev/null); echo $x; ! etcdctl > /dev/null 2>&1; echo $?",
    );
    expect(ran.out).toBe("err\n3\nout\nout\nerr\n0\nout\nafter\n1\nno\n1\nout\n0\n");
    expect(ran.err).toBe(
      "err\nout\nerr\nbash: /no/such: No such file or directory\nbash: /no/such: No such file or directory\nls: cannot access '/no': No such file or directory\nout\nerr\n",
    );
    own.remove();
  });
});

describe("parsing input", () => {
  it.each([
    "for i in 1 2; do",
    "echo 'a",
    'echo "a',
    "if true",
    "cat <<EOF\na",
    "a &&",
    "a |",
    "a || ",
    "echo a \\",
    "f() {",
    "echo $(ls",
    "{ echo",
  ])("waits for more input after %j", (source) => expect(readSource(source).kind).toBe("open"));
  it.each(["echo a", "cat <<EOF\na\nEOF", "echo 'a\\'", "echo a \\\\", "true # a |", "f() { :; }"])(
    "treats %j as complete",
    (source) => expect(readSource(source).kind).toBe("whole"),
  );
  it.each(["ls >", "cat <file> ", "if true; then cat <<"])(
    "treats %j as a syntax error at the end of the line",
    (source) =>
      expect(readSource(source)).toMatchObject({
        kind: "wrong",
        message: "syntax error near unexpected token `newline'",
      }),
  );
  it.each([
    "f() {\na\n}",
    "function f\n{\n(\na\n)\n}",
    "a || {\nb &&\nc |\nd\n}",
    "while case $# in 0) break ;; esac\ndo\nshift\ndone",
    "if\nif a; then b; fi\nthen\nb\nelif echo done\nthen\nc\nelse\nd\nfi",
    "for x\ndo\ncase $x in\na)\nb\n;;\nesac\ndone",
    "x=(\na\n)",
    "x=$(\na\n)",
  ])("treats %j as one command, with comments and empty lines anywhere in it", (source) => {
    for (const between of ["\n", "\n\n", "\n \t\n", "\n  # it's a note\n", " # a note\n"]) {
      const text = source.replaceAll("\n", between);
      expect([...commandsOf(`${text}\nnext`)]).toEqual([text, "next"]);
      expect(readSource(text).kind).toBe("whole");
    }
  });
  it.each(["{ }", "{\n# nothing\n}", "( )", "if true; fi", "for x in a; done"])(
    "does not wait for more after %j",
    (source) => expect(readSource(source).kind).toBe("wrong"),
  );
  it("splits a script into commands", () => {
    expect([
      ...commandsOf(
        'a\n\n# note\nb \\\n  c\ncat <<E\nx\nE\nif x; then\n y\nfi\nfor x in 1; do\ncat <<E\nz $x\nE\ndone\n"open',
      ),
    ]).toEqual([
      "a",
      "# note",
      "b \\\n  c",
      "cat <<E\nx\nE",
      "if x; then\n y\nfi",
      "for x in 1; do\ncat <<E\nz $x\nE\ndone",
      '"open',
    ]);
  });
});
