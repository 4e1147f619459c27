/** Typical awk one-liners and their input files, for `awk-as-real.test.ts`. */

export interface AwkCase {
  /** The arguments of `awk`. */
  readonly words: readonly string[];
  readonly input?: string;
  /**
   * The expected output where the system's awk (mawk) cannot be the reference, for example because it is `older` than
   * POSIX or has a known `bug`. It matches gawk's output, except for behavior that POSIX leaves `undefined`.
   */
  readonly right?: { readonly why: "older" | "bug" | "bytes" | "gawk" | "undefined"; readonly out: string };
}

export const FILES: Readonly<Record<string, string>> = {
  passwd: `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
etcd:x:998:998::/home/etcd:/sbin/nologin
ada:x:1000:1000:Ada Lovelace,,,:/home/ada:/bin/bash
grace:x:1001:1000:Grace Hopper,,,:/home/grace:/bin/zsh
`,
  status: `+-------------------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+--------+
|        ENDPOINT         |        ID        | VERSION | DB SIZE | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX | ERRORS |
+-------------------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+--------+
| http://10.0.0.1:2379    | 8211f1d0f64f3269 |  3.5.12 |   20 kB |     false |      false |         2 |          9 |                  9 |        |
| http://10.0.0.2:2379    | 91bc3c398fb3c146 |  3.5.12 |  3.1 MB |      true |      false |         2 |          9 |                  9 |        |
| http://10.0.0.3:2379    | fd422379fda50e48 |  3.5.12 |   25 kB |     false |      false |         2 |          9 |                  8 |        |
+-------------------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+--------+
`,
  simple: `http://10.0.0.1:2379, 8211f1d0f64f3269, 3.5.12, 20 kB, false, false, 2, 9, 9, 
http://10.0.0.2:2379, 91bc3c398fb3c146, 3.5.12, 3.1 MB, true, false, 2, 9, 9, 
`,
  ps: `USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND
root           1  0.0  0.1 168000 11500 ?        Ss   Jan01   0:04 /sbin/init
etcd         812  2.5  3.2 1120000 65000 ?       Ssl  Jan01  12:31 /usr/local/bin/etcd --name m1
root         901  1.1  7.9 1540000 320000 ?      Ssl  Jan01  50:00 kube-apiserver --etcd-servers=http://127.0.0.1:2379
ada         1201  0.0  0.2   9000  4200 pts/0    Ss   10:00   0:00 -bash
`,
  df: `Filesystem     1K-blocks     Used Available Use% Mounted on
/dev/sda1       41152736 12345678  26700000  32% /
tmpfs            2018400        0   2018400   0% /dev/shm
/dev/sdb1      103081248 98000000   5081248  96% /var/lib/etcd
`,
  keys: `/registry/pods/default/web-1 1200
/registry/pods/default/web-2 1350
/registry/pods/kube-system/coredns 2100
/registry/services/default/kubernetes 640
/registry/secrets/default/token 3000
/registry/pods/kube-system/etcd-m1 900
`,
  pods: `NAMESPACE     NAME                 READY   STATUS             RESTARTS      AGE
default       web-1                1/1     Running            0             3d
default       web-2                0/1     CrashLoopBackOff   12 (3m ago)   3d
kube-system   coredns-5d78c9869d   1/1     Running            1             9d
kube-system   etcd-m1              1/1     Running            0             9d
`,
  log: `2026-01-02T03:04:05Z info took=12ms method=Put
2026-01-02T03:04:06Z warn took=120ms method=Range
2026-01-02T03:04:07Z info took=7ms method=Range
2026-01-02T03:05:00Z error took=1500ms method=Txn
`,
  n: "1\n2\n3\n4\n5\n",
  words: "the quick brown fox\njumps over the lazy dog\n\nthe end\n",
  paragraphs: "name: m1\nstate: up\n\n\nname: m2\nstate: down\nwhy: disk full\n\nname: m3\nstate: up\n\n",
  mixed: "10 apples\n9 pears\n1e1 plums\n010 figs\n +10 kiwis\nabc 1\n\n",
  letters: "é 1\nüber 2\nnaïve 3\n日本語 4\n",
  "sum.awk": "function add(a, b) { return a + b }\n{ total = add(total, $1) }\nEND { print total }\n",
  "more.awk": 'END { print "more" }\n',
  members: "8211f1d0f64f3269 m1\n91bc3c398fb3c146 m2\nfd422379fda50e48 m3\n",
  leaders: "91bc3c398fb3c146 leader\n8211f1d0f64f3269 follower\n",
};

/** Builds one case per program, with the same options and files. */
export function each(
  before: readonly string[],
  files: readonly string[],
  ...programs: readonly string[]
): readonly AwkCase[] {
  return programs.map((program) => ({ words: [...before, program, ...files] }));
}

export const FIELD_CASES: readonly AwkCase[] = [
  // accounts
  ...each(
    ["-F:"],
    ["passwd"],
    "{ print $1 }",
    "{ print $1, $NF }",
    '$3 >= 1000 { print $1 " " $6 }',
    "$NF ~ /nologin$/ { n++ } END { print n+0 }",
    "$7 !~ /nologin|false/ { print $1 }",
    '{ shells[$7]++ } END { for (s in shells) print shells[s], s | "sort" }',
    "NR == 1 { next } { print NR, $1 }",
    '$1 == "etcd" { print $3; exit } END { print NR }',
    '{ $2 = "-" } 1',
    'BEGIN { OFS = ":" } { $2 = ""; print }',
    'BEGIN { OFS = "|" } { $1 = $1 } 1',
    '{ print NF; NF = 2; print; $5 = "x"; print; print NF }',
    "{ split($5, who, /[ ,]/); print who[1] }",
    "length($5) > 10",
    "max < $3 { max = $3; who = $1 } END { print who, max }",
    '$4 == 1000, $1 == "nobody" { print $1 }',
    '{ printf "%-10s|%5d|%s\\n", $1, $3, $6 }',
    "!seen[$7]++",
    '{ $3 = ""; print $3 == 0, $3 == "" }',
    "{ line[NR] = $1 } END { for (i = NR; i > 0; i--) print line[i] }",
    '$5 == ""',
  ),
  // etcdctl endpoint status
  ...each(
    ["-F|"],
    ["status"],
    "NR > 3 && NF > 1 { print $2, $6 }",
    '/true/ { gsub(/ /, "", $2); print $2 }',
    'NF > 1 && NR > 3 { gsub(/^ +| +$/, "", $3); print $3 }',
    'NR == 2 { for (i = 2; i < NF; i++) { gsub(/^ *| *$/, "", $i); print i, $i } }',
    "$10 + 0 > 0 && $10 != $9 { print $2 }",
    "/kB/ { s += $5 } /MB/ { s += $5 * 1024 } END { print s }",
  ),
  ...each(
    ["-F", ", "],
    ["simple"],
    "{ print $1, $4 }",
    '$5 == "true" { print $1 }',
    '{ split($4, s, " "); print s[1] * (s[2] == "MB" ? 1048576 : 1024) }',
  ),
  ...each(["-F", "[/:]+"], ["simple"], "{ print $2, $3 + 0 }"),
  // processes and disks
  ...each(
    [],
    ["ps"],
    "NR > 1 { cpu += $3 } END { print cpu }",
    'NR > 1 { rss[$1] += $6 } END { for (u in rss) printf "%s %.1f MB\\n", u, rss[u] / 1024 | "sort" }',
    "$11 ~ /etcd$/ { print $2 }",
    '/[e]tcd --name/ { for (i = 11; i <= NF; i++) printf "%s%s", $i, (i < NF ? OFS : ORS) }',
    "NR > 1 && $6 > m { m = $6; p = $2 } END { print p, m }",
    'NR == 1 { print; next } { print | "sort -k6,6nr" }',
    '{ $1 = $2 = ""; print }',
    '{ sub(/^([^ ]+ +)+/, ""); print }',
    "match($0, /--[a-z-]+=[^ ]+/) { print substr($0, RSTART, RLENGTH), RSTART, RLENGTH }",
    '{ split($10, t, ":"); s += t[1] * 60 + t[2] } END { printf "%d:%02d\\n", s / 60, s % 60 }',
  ),
  ...each(
    [],
    ["df"],
    'NR > 1 && $5 + 0 > 90 { print $6 " is " $5 " full" }',
    '$NF == "/var/lib/etcd" { print $4 }',
    'NR > 1 { u += $3; t += $2 } END { printf "%.2f%%\\n", u / t * 100 }',
    'NR > 1 { sub(/%/, "", $5); if ($5 > 30) print $5, $6 }',
    'NR > 1 { print $6, int($3 / 1048576) "G" }',
    "/^\\/dev/ { print $1; n++ } END { print n }",
    "{ print $(NF - 1) }",
    'NR > 1 { printf "%-16s %6.1f GiB\\n", $6, $2 / 2^20 }',
    "NR==2, NR==3 { print NR }",
    "END { print NR, $0, NF }",
  ),
  // keys
  ...each(
    [],
    ["keys"],
    "{ s += $2 } END { print s, s / NR }",
    "length($1) > l { l = length($1); k = $1 } END { print l, k }",
    '{ split($1, p, "/"); sum[p[3]] += $2; n[p[3]]++ } END { for (k in sum) print k, n[k], sum[k], sum[k] / n[k] | "sort" }',
    '{ split($1, p, "/"); c[p[3], p[4]]++ } END { for (k in c) { split(k, q, SUBSEP); print q[1], q[2], c[k] | "sort" } }',
    '{ v[NR] = $2; s += $2 } END { for (i = 1; i <= NR; i++) printf "%5.1f%%\\n", 100 * v[i] / s }',
    '{ n = split($1, p, "/"); print n, p[n] }',
    'BEGIN { FS = "/" } { print $3, NF }',
    'min == "" || $2 < min { min = $2 } END { print min }',
    "{ a[NR] = $2 } END { for (i = 1; i <= NR; i++) { for (j = i + 1; j <= NR; j++) if (a[j] < a[i]) { t = a[i]; a[i] = a[j]; a[j] = t } print a[i] } }",
    'index($1, "kube-system") { print FNR, index($1, "kube-system") }',
    '{ gsub("/", "."); print }',
    '{ print gsub(/e/, "&&"), $0 }',
    'sub(/^\\/registry\\//, "")',
    '{ b = $2; u = "B"; if (b > 1024) { b /= 1024; u = "KiB" } printf "%.2f %s\\n", b, u }',
    '{ out = sprintf("%s=%d", $1, $2); print length(out), toupper(substr(out, 11, 4)) }',
    '{ print > (NR % 2 ? "odd" : "even") } END { close("odd"); while ((getline l < "odd") > 0) print "odd:", l }',
  ),
  // kubectl
  ...each(
    [],
    ["pods"],
    '$4 != "Running" && NR > 1 { print $1 "/" $2 }',
    'NR > 1 { split($3, r, "/"); if (r[1] < r[2]) print $2, r[1] + 0 }',
    'NR > 1 { ns[$1]++ } END { for (n in ns) print n, ns[n] | "sort" }',
    "$5 > 0 && NR > 1 { print $2, $5 }",
    "{ print tolower($1), toupper($2) }",
    "NR > 1 { print $NF }",
    'NR > 1 && !($1 in a) { a[$1] = $2 } END { print a["default"], length(a) }',
  ),
  ...each(
    [],
    ["log"],
    '{ sub(/took=/, "", $3); t = $3 + 0; if (t > 100) print $1, t }',
    "/warn/, /error/",
    'match($0, /method=[A-Z][a-z]+/) { m[substr($0, RSTART + 7, RLENGTH - 7)]++ } END { for (k in m) print k, m[k] | "sort" }',
    "{ split($1, t, /[T:Z-]/); print t[4] * 3600 + t[5] * 60 + t[6] }",
    "/info|error/ { n++ } END { print n }",
    '{ for (i = 1; i <= NF; i++) if (split($i, kv, "=") == 2) f[kv[1]] = kv[2]; print f["took"], f["method"] }',
    '$2 ~ "^(warn|error)$"',
    'BEGIN { IGNORECASE = 0 } $2 == "INFO" { x = 1 } END { print x + 0 }',
  ),
  ...each(["-F="], ["log"], "{ print $2 + 0, $NF }"),
  // joins
  { words: ["NR == FNR { name[$1] = $2; next } { print name[$1], $2 }", "members", "leaders"] },
  { words: ["FNR == 1 { print FILENAME } END { print NR }", "members", "leaders"] },
  { words: ["NR == FNR { a[$1]; next } !($1 in a)", "leaders", "members"] },
  { words: ["{ print FILENAME, FNR, NR, x }", "x=1", "n", "x=2", "leaders"] },
  { words: ['BEGIN { while ((getline < "members") > 0) m[$1] = $2 } { print m[$1], $2 }', "leaders"] },
  { words: ["FNR == 2 { nextfile } { print FILENAME, $1 }", "members", "leaders"] },
  // words and numbers of input
  ...each(
    [],
    ["words"],
    "{ n += NF } END { print NR, n }",
    "{ for (i = 1; i <= NF; i++) c[$i]++ } END { for (w in c) if (c[w] > 1) print w, c[w] }",
    "NF",
    "!NF { print NR }",
    "/the/ { c++ } END { print c }",
    '{ $0 = tolower($0); gsub(/[aeiou]/, "") } 1',
    '{ for (i = NF; i > 0; i--) printf "%s ", $i; print "" }',
    '{ l = length($0); t = ""; for (i = l; i > 0; i--) t = t substr($0, i, 1); print t }',
    "{ print length }",
    "{ print length() * 2 }",
    "{ getline; print }",
    "{ while ((getline line) > 0) last = line; print last, NR }",
    "NR % 2",
    '{ print NR ":" $0 > "/dev/stdout" }',
    'NR == 2 { exit 4 } { print } END { print "end" }',
    "END { exit 7 }",
    '{ $7 = "x" } NR == 1 { print; print NF }',
    '{ $(1 + 1) = "Z"; print }',
    "{ print $1$2 }",
    '{ print $1, $2 > "out" } END { close("out"); print "more" >> "out" }',
  ),
  ...each(
    [],
    ["mixed"],
    "$1 == 10",
    '$1 == "10"',
    "$1 < 9.5",
    '{ x = $1; print (x == 10), (x "" == 10), (x + 0 == 10) }',
    '{ a[$1]++ } END { print (10 in a), ("1e1" in a), length(a) }',
    "$1",
    "$1 > max { max = $1 } END { print max }",
    "{ print -$1, +$1, !$1 }",
  ),
  ...each(
    ["-v", "RS="],
    ["paragraphs"],
    '{ print NR ": " $0 }',
    "{ print NF, $2 }",
    "/down/",
    'BEGIN { FS = "\\n" } { print $1 " | " $2 }',
  ),
  { words: ["-vRS=", "-F: *", "{ print NF, $4 }", "paragraphs"] },
  {
    words: ["-vRS=", "-F:", "{ print NF, $4 }", "paragraphs"],
    right: { why: "older", out: "4  up\n6  down\n4  up\n" },
  },
  ...each(["-v", "RS=;"], [], "{ print NR, $0 }").map((one) => ({ ...one, input: "a b;c;;d\n" })),
  ...each(
    [],
    [],
    'BEGIN { RS = "[0-9]+" } { print NR, $0 }',
    'BEGIN { RS = "ab|b" } { printf "<%s>", $0 }',
    'BEGIN { RS = "x"; ORS = "y" } 1',
  ).map((one) => ({
    ...one,
    input: "one12two345threeabfourbxfive",
  })),
  ...each([], [], "{ print }", "{ print NF }", "END { print NR }", '{ printf "%s", $0 }').flatMap((one) =>
    ["", "\n", "a", "a\n\n", "a\r\nb\r\n"].map((input) => ({ ...one, input })),
  ),
];
