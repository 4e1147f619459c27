/** Longer awk programs. Each reads a table of sizes and dates, or uses its own data. */
import type { AwkCase } from "./awk-cases.ts";

const TABLE = `alpha 10 x=1 2026-01-02
beta   20  x=2 2026-01-03
	gamma 30 x=3 2025-12-31

delta 5.5 x=10 2026-01-01
alpha 7 y=4 2026-02-01
"quoted, text",+3,"a ""b"" c"
`;

const PROGRAMS = [
  String.raw`# csv parser
function csv(line, out,   n, i, c, q, f) {
  n = 0; q = 0; f = ""
  for (i = 1; i <= length(line); i++) {
    c = substr(line, i, 1)
    if (q) {
      if (c == "\"") { if (substr(line, i + 1, 1) == "\"") { f = f c; i++ } else q = 0 }
      else f = f c
    } else if (c == "\"") q = 1
    else if (c == ",") { out[++n] = f; f = "" }
    else f = f c
  }
  out[++n] = f
  return n
}
{ n = csv($0, cols); for (i = 1; i <= n; i++) printf "%s[%s]", i > 1 ? " " : "", cols[i]; print "" }`,
  String.raw`# transpose
{ for (i = 1; i <= NF; i++) cell[NR, i] = $i; if (NF > max) max = NF }
END { for (i = 1; i <= max; i++) { row = ""; for (j = 1; j <= NR; j++) row = row (j > 1 ? "\t" : "") cell[j, i]; print row } }`,
  String.raw`# histogram
{ b = int($2 / 10); h[b]++; if (b > hi) hi = b }
END { for (i = 0; i <= hi; i++) { s = ""; for (j = 0; j < h[i]; j++) s = s "*"; printf "%3d-%-3d %s\n", i * 10, i * 10 + 9, s } }`,
  String.raw`# json tokens
BEGIN {
  s = "{\"kvs\":[{\"key\":\"Zm9v\",\"create_revision\":2,\"value\":\"YmFy\"}],\"count\":1}"
  while (match(s, /"[^"]*"|[0-9]+|[{}\[\]:,]/)) {
    t = substr(s, RSTART, RLENGTH); s = substr(s, RSTART + RLENGTH)
    if (t == "{" || t == "[") d++
    if (t == "}" || t == "]") d--
    printf "%d%s ", d, t
  }
  print ""
}`,
  String.raw`# base64 decode
BEGIN {
  b = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
  s = "aGVsbG8gZXRjZA=="
  for (i = 1; i <= length(s); i += 4) {
    v = 0; p = 0
    for (j = 0; j < 4; j++) { c = substr(s, i + j, 1); if (c == "=") { p++; v = v * 64 } else v = v * 64 + index(b, c) - 1 }
    printf "%c", int(v / 65536)
    if (p < 2) printf "%c", int(v / 256) % 256
    if (p < 1) printf "%c", v % 256
  }
  print ""
}`,
  String.raw`# percentile
{ if ($2 + 0 == $2 && NF) v[++n] = $2 + 0 }
END { for (i = 2; i <= n; i++) { x = v[i]; for (j = i - 1; j > 0 && v[j] > x; j--) v[j + 1] = v[j]; v[j + 1] = x } print n, v[int(n * 0.5) + 1], v[n] }`,
  String.raw`# getopt-like loop
BEGIN {
  n = split("-a -b val file", args, " ")
  for (i = 1; i <= n && args[i] ~ /^-/; i++) {
    if (args[i] == "-b") { b = args[++i]; continue }
    flags = flags substr(args[i], 2)
  }
  print flags, b, args[i]
}`,
  String.raw`# section of an ini file
BEGIN { s = "[a]\nx=1\n[b]\nx=2\ny=3\n[c]"; n = split(s, l, "\n"); for (i = 1; i <= n; i++) { if (l[i] ~ /^\[/) { sec = l[i]; gsub(/[\[\]]/, "", sec); continue } if (sec == "b") { split(l[i], kv, "="); print kv[1], kv[2] } } }`,
  String.raw`# column widths
{ for (i = 1; i <= NF; i++) { if (length($i) > w[i]) w[i] = length($i); c[NR, i] = $i } n[NR] = NF }
END { for (r = 1; r <= NR; r++) { for (i = 1; i <= n[r]; i++) printf "%-*s ", w[i], c[r, i]; printf "\n" } }`,
  String.raw`# word wrap
{ out = ""; for (i = 1; i <= NF; i++) { if (length(out) + length($i) > 15) { print out; out = "" } out = out (out == "" ? "" : " ") $i } if (out != "") print out }`,
  String.raw`# sieve
BEGIN { for (i = 2; i <= 50; i++) if (!(i in c)) { printf "%d ", i; for (j = i * i; j <= 50; j += i) c[j] } print "" }`,
  String.raw`# gcd, roman, binary
function gcd(a, b) { return b ? gcd(b, a % b) : a }
function bin(n,  s) { do { s = n % 2 s; n = int(n / 2) } while (n); return s }
function roman(n,  i, r, v, s) { split("1000 900 500 400 100 90 50 40 10 9 5 4 1", v); split("M CM D CD C XC L XL X IX V IV I", s); for (i = 1; i <= 13; i++) while (n >= v[i]) { r = r s[i]; n -= v[i] } return r }
BEGIN { print gcd(48, 36), bin(10), bin(0), roman(1994) }`,
  String.raw`# date arithmetic
function days(y, m, d) { if (m <= 2) { y--; m += 12 } return 365 * y + int(y / 4) - int(y / 100) + int(y / 400) + int((153 * m - 457) / 5) + d - 306 }
{ if (split($4, t, "-") == 3) print $1, days(t[1], t[2], t[3]) - days(2026, 1, 1) }`,
  String.raw`# state machine with getline and next
/^alpha/ { s = "A"; next }
s == "A" && /^beta/ { print "beta after alpha", NR; s = ""; next }
{ s = "" }`,
];

export const SCRIPT_CASES: readonly AwkCase[] = PROGRAMS.map((program) => ({ words: [program], input: TABLE }));
