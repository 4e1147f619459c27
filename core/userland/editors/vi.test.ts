/** Sends keys to vi and checks the resulting text and cursor position. */
import { describe, expect, it } from "vitest";
import { defaultSettings, type ExCommand } from "./ex.ts";
import { Nano } from "./nano.ts";
import { Text } from "./text.ts";
import { typedKeys } from "./typed-keys.ts";
import { Vi } from "./vi.ts";

const MANIFEST = `spec:
  containers:
  - command:
    - etcd
    - --data-dir=/var/lib/etcd
    name: etcd
  volumes:
  - hostPath:
      path: /var/lib/etcd
    name: etcd-data
`;

/** @param keys the typed keys, with Esc spelled out */
function typed(keys: string, content = "one two three\nfour five\n\nsix\n") {
  const text = Text.of(content);
  const asked: ExCommand[] = [];
  const vi = new Vi(text, defaultSettings(), {
    window: () => ({ first: 0, height: 10 }),
    file: (command) => (asked.push(command), ""),
  });
  for (const key of typedKeys(keys.replaceAll("<Esc>", "\x1b\0").replaceAll("<CR>", "\r").replaceAll("<C-r>", "\x12")))
    if (key !== "<C-@>") vi.press(key);
  return { content: text.content(), cursor: [text.cursor.line, text.cursor.column], vi, asked };
}

describe("vi", () => {
  it.each([
    ["x", "ne two three\nfour five\n\nsix\n"],
    ["dw", "two three\nfour five\n\nsix\n"],
    ["wcwTWO<Esc>", "one TWO three\nfour five\n\nsix\n"],
    ["2dd", "\nsix\n"],
    ["ddp", "four five\none two three\n\nsix\n"],
    ["yyjP", "one two three\none two three\nfour five\n\nsix\n"],
    ["wD", "one \nfour five\n\nsix\n"],
    ["A!<Esc>j.", "one two three!\nfour five!\n\nsix\n"],
    ["onew<CR>line<Esc>", "one two three\nnew\nline\nfour five\n\nsix\n"],
    ["dG", ""],
    ["ddu", "one two three\nfour five\n\nsix\n"],
    ["ddu<C-r>", "four five\n\nsix\n"],
    ["dft", "wo three\nfour five\n\nsix\n"],
    ["vey", "one two three\nfour five\n\nsix\n"],
    ["Vjd", "\nsix\n"],
    ["wvlld", "one  three\nfour five\n\nsix\n"],
    ["J", "one two three four five\n\nsix\n"],
    ["rX3~", "xNE two three\nfour five\n\nsix\n"],
    ["/five<CR>diw", "one two three\nfour \n\nsix\n"],
    ["d}", "\nsix\n"],
    ["lcwx<Esc>w.", "ox x three\nfour five\n\nsix\n"],
    [":%s/e/E/g<CR>", "onE two thrEE\nfour fivE\n\nsix\n"],
    [":2,$d<CR>", "one two three\n"],
    [":g/^$/d<CR>", "one two three\nfour five\nsix\n"],
    [":%s/\\(four\\) \\(five\\)/\\2 \\1/<CR>", "one two three\nfive four\n\nsix\n"],
    [":v/o/d<CR>", "one two three\nfour five\n"],
    [":set sw=2 et<CR>>>", "  one two three\nfour five\n\nsix\n"],
  ])("%s", (keys, content) => expect(typed(keys).content).toBe(content));

  it("changes the data directory in a manifest, as in an exam task", () => {
    const { content, asked } = typed("/hostPath<CR>j$a-restored<Esc>:wq<CR>", MANIFEST);
    expect(content).toBe(MANIFEST.replace("path: /var/lib/etcd", "path: /var/lib/etcd-restored"));
    expect(asked).toMatchObject([{ name: "wq", bang: false }]);
    expect(typed(":%s#path: /var/lib/etcd#&-new#<CR>", MANIFEST).content).toContain("path: /var/lib/etcd-new\n");
  });
  it.each([
    ["wj0", [1, 0]],
    ["G", [3, 0]],
    ["$j", [1, 8]],
    ["$jjj", [3, 2]],
    ["3G", [2, 0]],
    ["2fe", [0, 11]],
    ["*", [0, 0]],
    ["jwb", [1, 0]],
    [":2<CR>", [1, 0]],
    ["ee", [0, 6]],
  ])("%s produces %j", (keys, cursor) => expect(typed(keys).cursor).toEqual(cursor));
  it("reports a failed search and an unknown option", () => {
    expect(typed("/nosuch<CR>").vi.message).toBe("E486: Pattern not found: nosuch");
    expect(typed(":set nosuch<CR>").vi.message).toBe("E518: Unknown option: nosuch");
  });
});

describe("nano", () => {
  const nano = (keys: string) => {
    const text = Text.of("one\ntwo\nthree\n");
    const done: string[] = [];
    const editor = new Nano(text, {
      name: "f",
      window: () => ({ first: 0, height: 10 }),
      write: (name) => void done.push(`write ${name}`),
      leave: () => void done.push("leave"),
    });
    for (const key of typedKeys(keys)) editor.press(key);
    return { content: text.content(), done };
  };
  it("saves, cuts, pastes, searches and replaces", () => {
    expect(nano("a\x0b\x15\x15").content).toBe("aone\naone\ntwo\nthree\n");
    expect(nano("\x17three\rX").content).toBe("one\ntwo\nXthree\n");
    expect(nano("\x1cone\runo\r\x0f\r")).toEqual({ content: "uno\ntwo\nthree\n", done: ["write f"] });
    expect(nano("x\x18y\r").done).toEqual(["write f", "leave"]);
    expect(nano("\x18").done).toEqual(["leave"]);
  });
});
