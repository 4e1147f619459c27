import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { runLines, smallWorld } from "../../testing/small-world.ts";

const files = {
  "etcd.yaml":
    "spec:\n  containers:\n  - command:\n    - kube-apiserver\n    - --etcd-servers=x\n  volumes:\n  - hostPath:\n      path: /var/lib/etcd\n",
  "list.txt": "a b c\nabc, a b\n\n# note  \na b c\nzz",
};
const world = smallWorld();
const real = mkdtempSync(join(tmpdir(), "excerpts-"));
mkdirSync(join(world.directory, "m1/root/w"));
for (const directory of [real, join(world.directory, "m1/root/w")])
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
afterAll(() => {
  world.remove();
  rmSync(real, { recursive: true, force: true });
});

it.each([
  ...[
    "head -n2 etcd.yaml list.txt",
    "head -n -2 etcd.yaml",
    "head -c -5 list.txt",
    "ls | head -1",
    "ls -1tr list.txt | head -n -0",
    "tail -2 etcd.yaml",
    "tail -n +5 etcd.yaml",
    "tail -c 10 list.txt",
    "head nosuch; echo $?",
  ],
  ...[
    "cut -d: -f2 etcd.yaml",
    "cut -d' ' -f1 --complement list.txt",
    "cut -c2-4 list.txt",
    "echo a:b:c | cut -d: -f1,3",
    "echo none | cut -s -d: -f1",
    "seq 3 | paste -sd+",
  ],
  ...[
    "touch -d '8 days ago' o; find . -name o -mtime +7; rm o",
    "touch -d @1000000000 o; stat -c %Y o; touch -t 202001010000 o; stat -c %Y o; rm o",
    "touch -c none; ls none; echo $?",
  ],
  ...[
    String.raw`sed '/- kube-api/a\    - --flag=x' etcd.yaml`,
    String.raw`sed '/- kube-api/a\ \ \ \ - --flag=x' etcd.yaml`,
    "sed '2i   x' etcd.yaml",
    String.raw`sed '$a\last' etcd.yaml`,
    "sed 's/c/a    d/' list.txt",
  ],
  ...[
    "mkdir -m 700 q; stat -c %a q; rmdir q",
    "mkdir -pv a/b/c; mkdir a; echo $?; mkdir -p a/b; rm -r a",
    "mkdir no/where; echo $?",
    "mkdir -p a/b; rmdir a; echo $?; rmdir -p a/b; ls -d a; echo $?",
  ],
  ...[
    `echo "$(( ($(date +%s) - $(date -d '1 hour ago' +%s) + 30) / 60 ))"`,
    "if (( $(wc -l < list.txt) > 3 )); then echo $(( `echo 3` + 1 )); fi",
    "grep --color=never etcd etcd.yaml",
  ],
  ...[
    "find . -name 'l*' -o -type d",
    "find . -type f -size -1k; find . -type f -size +10c | sort",
    "touch -d '9 days ago' o; find . -mtime +7 -type f; find . -mmin +60 -name o -delete; ls o; echo $?",
    "find . ! -newer etcd.yaml -name etcd.yaml",
    "touch -d '9 days ago' o; find . -ctime -1 -name o; find . -ctime +7; find . -cmin -5 -name o; rm o",
  ],
  ...[
    "printf 'b\\0a\\nz\\0b\\0' | sort -z | tr '\\0' ,; printf 'b 1\\0a 2\\0' > z; sort -rzk2 z | tr '\\0' ,; sort --zero-terminated -u z z | tr '\\0' ,; rm z",
  ],
  ...["printf 'b 1 x\\na 2 y\\n' | sort -rnk2; printf 'b,1\\na,2\\n' | sort -t, -k2,2nr"],
  ...[
    "install -m 640 list.txt o; stat -c %a o; install -d q/r; install -D o q/s/t; stat -c %a q/r q/s/t; install list.txt etcd.yaml q/; ls q; install none q; echo $?; rm -r o q",
    "cmp list.txt list.txt; echo $?; cmp list.txt etcd.yaml; echo $?; head -c 9 list.txt > o; cmp -s o list.txt; echo $?; rm o",
  ],
  ...[
    "if [[ http://m1:2379 =~ ^http://([a-z0-9]+):([0-9]+|x)$ ]]; then echo ${BASH_REMATCH[1]} ${BASH_REMATCH[2]}; fi; echo ${#BASH_REMATCH[@]}",
    "x='^(a|b) c'; [[ 'b c' =~ $x ]] && echo ${BASH_REMATCH[1]}; [[ 'a(b' =~ a\\(b{1,2}$ ]] && echo y; bash -c '[[ ab =~ (b) ]] && echo ${BASH_REMATCH[1]}'",
  ],
  ...[
    "truncate -s 10 o; stat -c %s o; truncate -s +1K o; stat -c %s o; truncate -s 0 o etcd.yaml.none; stat -c %s o etcd.yaml.none; truncate -c -s 5 no; ls no; echo $?; rm o etcd.yaml.none",
  ],
  "f=backup-0042.db; echo ${f: -3} ${f: -7:4} ${f:0: -3} ${f:${#f}-2}; a=(1 2 3); echo ${a[@]: -2}; set -- x y z; echo ${@: -1}",
  ...[
    "cat <<< a=b; x=$(tr a c <<< a=b) && echo $x; echo c > d=e; cat d=e; rm d=e",
    "printf 'a\\0b' | tr '\\0' '\\n'; echo 'a,b' | tr -d '\\054'; echo 'a\\b' | tr '\\134' /",
    "(echo a >&2) 2> o; cat o; f() { echo b >&2; }; f 2> o; cat o; f > o 2>&1; cat o; f 2>&1 > o; cat o; rm o; { f >&2; } 2>&1 | tr b d; f 2>&1 | tr b e",
  ],
  ...[
    "find . -name '*.txt' -exec wc -l {} \\; -exec sh -c 'echo \"<$1>\"' _ {} \\;",
    "find . -type f -exec ls {} + | sort; find none; echo $?; find . -nonsense; echo $?",
    "find . -maxdepth 1 -type f -printf '%f %s %m\\n' | sort",
    "find . -type f -print0 | xargs -0 -n1 basename | sort",
  ],
  ...[
    "grep -oP 'name: \\K\\w+|(?<=path: )\\S+' etcd.yaml",
    "grep -cP '^\\s+-' etcd.yaml; grep -P '(?i)ETCD' etcd.yaml; grep -nP '(a) b.*\\1' list.txt; grep -qP zzz list.txt; echo $?",
    "grep -H zz list.txt",
  ],
  "printf '%x %s\\n' 10999839998388888571 a 5 b; echo 10999839998388888571 | xargs printf '%X\\n'; printf '%-20d|%5.1f%%\\n' 10999839998388888 2.5",
  ...[
    "cp list.txt o; sed -i.bak 's/a/x/' o; cat o o.bak; rm o o.bak",
    "A=1 env B=2 sh -c 'echo $A$B'; env -i C=3; env -u A sh -c 'echo ${A:-none}'; echo q | env cat",
  ],
  ...[
    "touch m; mv m no/; echo $?; mv m no/where; echo $?; mv -v m n; mkdir d; mv n d; mv d/n d/n; echo $?; mv d d/e; echo $?; ls d; rm -r d",
    "mkdir a b; touch a/x; mv a b/; mv -t . b/a; ls a; mv none b; echo $?; rm -r a b",
  ],
  "bash -c 'set -e; x=1; trap \"echo gone \\$x \\$?\" EXIT; x=2; echo a; false; echo never'; echo $?",
  'bash -c \'f() { echo bye; }; trap f EXIT; bash -c "trap \\"echo inner\\" EXIT; echo i"; trap - EXIT; echo b\'',
])("matches the real programs: %s", async (line) => {
  const output = spawnSync("bash", ["--norc", "-c", line], {
    cwd: real,
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C.UTF-8", TZ: "UTC" },
  });
  const own = await runLines(world, "cd /root/w", line);
  expect(own.out).toBe(output.stdout);
});

it.each(["-F", "-f --retry", "--follow=name --retry"])(
  "tail %s waits for a file that does not exist yet",
  async (flags) => {
    const writer = "(until [ -s said ]; do sleep 0.05; done; echo here > later) &";
    const { out } = await runLines(world, "cd $(mktemp -d)", writer, `tail ${flags} --pid=$! later 2> said`);
    expect(out).toContain("here\n");
  },
);

it("tail -f prints appended data, also through filters", async () => {
  const { out } = await runLines(
    world,
    "cd $(mktemp -d); echo one > log; touch seen",
    "sees() { until grep -q $1 seen; do sleep 0.05; done; }",
    "(sees one; echo two >> log; echo none >> log; echo three >> log; sees three) &",
    "tail -f --pid=$! log | grep -v none | tee seen",
  );
  expect(out).toBe("one\ntwo\nthree\n");
});
