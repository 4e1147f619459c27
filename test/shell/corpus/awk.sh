### fields
echo 'a b c' | awk '{print $2, $NF, NF}'
### another separator
echo 'root:x:0' | awk -F: '{print $1 "=" $3}'
echo '| m1 | 2.1 GB |' | awk -F'|' '{print $3}'
echo 'a, b;c' | awk -F'[,;] *' '{print $2 $3}'
### a sum and a mean
printf '10\n20\n12\n' | awk '{s += $1} END {print s, s / NR}'
### lines by a condition
printf 'm1 95\nm2 40\n' | awk '$2 > 90 {print $1 " is full"}'
printf 'a\n\nb\n' | awk NF
seq 5 | awk 'NR == 2 || NR > 4'
### lines by a pattern
printf 'm1 up\nm2 down\n' | awk '/down/ {print $1}'
printf 'm1 up\nm2 down\n' | awk '$2 !~ /down/'
### a range pattern
seq 10 | awk '/3/,/5/'
### the output separator
echo 'a b' | awk -v OFS=, '{print $1, $2}'
echo 'a b c' | awk -v OFS=- '{$1 = $1; print}'
### columns joined by a comma
printf 'u1\nu2\n' | awk '{s = s (s ? "," : "") $1} END {print s}'
### counted by a key
printf 'a 1\nb 2\na 3\n' | awk '{n[$1]++; s[$1] += $2} END {for (k in n) print k, n[k], s[k]}' | sort
### removing duplicates
printf 'b\na\nb\n' | awk '!seen[$0]++'
### a table by printf
printf 'm1 2048\nm22 512\n' | awk '{printf "%-5s|%6d|%.1f\n", $1, $2, $2 / 1024}'
### begin and end
printf 'x\n' | awk 'BEGIN {print "head"} {print} END {print "lines: " NR}'
### string functions
awk 'BEGIN {
  s = "snapshot.db"
  print length(s), substr(s, 1, 4), index(s, "."), toupper(s)
  n = split("a:b:c", p, ":"); print n, p[3]
  gsub(/s/, "S", s); print s
  sub(/\..*/, "", s); print s
  if (match("id=42;", /[0-9]+/)) print RSTART, RLENGTH
}'
### sprintf and numbers
awk 'BEGIN {x = sprintf("%03d", 7); print x, x + 1, int(3.9), 2 ^ 10, 7 % 4, "3" * "4"}'
### shell variables by -v
limit=50
printf '10\n60\n' | awk -v max="$limit" '$1 > max'
### the environment
LEVEL=3 awk 'BEGIN {print ENVIRON["LEVEL"]}'
### a user-defined function
awk 'function max(a, b) {return a > b ? a : b} BEGIN {print max(3, 9)}'
### loops
awk 'BEGIN {for (i = 1; i <= 3; i++) printf "%d ", i; while (i-- > 2) printf "%d ", i; print ""}'
### a command's output
awk 'BEGIN {"echo hi" | getline x; print "got " x}'
### output to a command and to files
printf 'b\na\n' | awk '{print | "sort"}'
printf 'x 1\ny 2\n' | awk '{print $2 > $1 ".txt"}'
cat x.txt y.txt
### joining two files
printf 'm1 10.0.0.1\nm2 10.0.0.2\n' > ips; printf 'm2 up\nm1 down\n' > states
awk 'NR == FNR {ip[$1] = $2; next} {print ip[$1], $2}' ips states
### records by another separator
printf 'a,b' | awk 'BEGIN {RS = ","} {print NR, $0}'
printf 'a 1\nb 2\n\nc 3\n' | awk 'BEGIN {RS = ""} {print NR ": " $1 " " $3}'
### fields changed and added
echo 'a b c' | awk '{$2 = "x"; print; $5 = "e"; print; NF = 2; print}'
### the next-to-last field, and all after the second
echo 'a b c d' | awk '{print $(NF - 1)}'
echo 'a b c d' | awk '{for (i = 3; i <= NF; i++) printf "%s%s", $i, i < NF ? " " : "\n"}'
### length as a condition
printf 'abc\nabcdef\n' | awk 'length > 5'
printf 'abc\nabcdef\n' | awk 'length($0) < 5'
### an exit code
printf 'ok\nbad\n' | awk '/bad/ {exit 3}'
echo "code $?"
### arrays of two dimensions and delete
awk 'BEGIN {a["x", 1] = 5; if (("x", 1) in a) print "in"; delete a["x", 1]; print length(a)}'
### a running total
printf '5\n7\n' | awk '{t += $1; print $1, t}'
### the maximum and its name
printf 'm1 5\nm2 9\nm3 2\n' | awk '$2 > m {m = $2; n = $1} END {print n, m}'
### percentages of a table
cat <<X | awk 'NR > 1 {sub("%", "", $5); if ($5 + 0 >= 80) print $6, $5}'
Filesystem Size Used Avail Use% Mounted
/dev/a 10G 9G 1G 90% /data
/dev/b 10G 1G 9G 10% /
X
### a leader in the table of endpoints
cat <<'X' | awk -F'|' '$6 ~ /true/ {gsub(/ /, "", $2); print $2}'
+----------------+------------------+---------+---------+-----------+
|    ENDPOINT    |        ID        | VERSION | DB SIZE | IS LEADER |
+----------------+------------------+---------+---------+-----------+
| 127.0.0.1:2379 | 8e9e05c52164694d |  3.5.12 |   20 kB |      true |
| 127.0.0.2:2379 | 91bc3c398fb3c146 |  3.5.12 |   20 kB |     false |
+----------------+------------------+---------+---------+-----------+
X
### a script in a file
printf '{ print "<" $1 ">" }\n' > p.awk
echo 'a b' | awk -f p.awk
### quotes inside a program
echo m1 | awk '{print "\"" $1 "\"", "it'"'"'s"}'
### lines by an array of names
echo 'x y' | awk '{for (i = 1; i <= NF; i++) a[i] = $i} END {print a[2] a[1]}'
### next, and getline from a file
printf '1\n2\n' > n
awk 'BEGIN {while ((getline l < "n") > 0) s += l; print s}'
printf 'a\nskip\nb\n' | awk '/skip/ {next} {print}'
### a syntax error
echo a | awk '{print $1' 2> /dev/null; echo "code $?"
### a missing file
awk '{print}' none 2> /dev/null; echo "code $?"
### text and numbers compared
printf '10\n9\n' | awk '$1 > "5" {print "text " $1} $1 > 5 {print "number " $1}'
### do, break and continue
awk 'BEGIN {do {i++; if (i == 2) continue; if (i > 3) break; print i} while (1)}'
### a missing field is an empty string, not zero
printf 'm1 0\nm2\n\nm3 7\n' | awk '$2 == 0 { print "zero", $1 } $2 != 0 { print "other", $1 } $2 == "" { print "none", $1 } $2 + 0 == 0 { n++ } END { print n }'
