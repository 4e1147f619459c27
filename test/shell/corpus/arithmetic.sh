### the basic operations
echo $((7 + 3)) $((7 - 10)) $((7 * 3)) $((7 / 2)) $((7 % 3)) $((-7 / 2)) $((-7 % 3))
### powers
echo $((2 ** 10)) $((2 ** 3 ** 2)) $((-2 ** 2))
### other bases
echo $((0x1F)) $((017)) $((2#1011)) $((16#ff)) $((36#z)) $((10#08))
### a leading zero is octal
m=08
echo $((m + 1))
echo "code $?"
### a month without its leading zero
for m in 07 08 09 10; do printf '%d ' "$((10#$m + 1))"; done; echo
### prefix and postfix increment
i=5
echo $((i++)) $((i)) $((++i)) $((i--)) $((--i))
### compound assignment
x=10
((x += 5, x *= 2, x -= 3, x /= 4, x %= 4)); echo "$x"
((x <<= 4, x |= 1)); echo "$x"
### bitwise operators
echo $((5 & 3)) $((5 | 3)) $((5 ^ 3)) $((~5)) $((1 << 10)) $((1024 >> 3))
### comparisons give one or zero
echo $((3 > 2)) $((3 == 2)) $((3 != 2 && 1)) $((!3)) $((0 || 0))
### the conditional operator
n=1
echo "$n snapshot$((n == 1 ? 0 : 1))" "$((n > 5 ? 100 : 200))"
### the exit code of (( ))
((0)); echo $?
((5)); echo $?
((1 > 2)) || echo no
### let
let a=5+3 'b = a * 2'; echo "$a $b"
let c=0; echo "$?"
### names need no dollar, also unset ones
x=4
echo $((x * x + nothing))
### a variable that holds an expression
e='2 + 3'
echo $((e * 2)) $(($e * 2))
### division by zero
echo $((1 / 0))
echo "code $?"
### an integer variable
declare -i n=5
n+=3; echo "$n"
n="2 * 4"; echo "$n"
n=word; echo "$n"
### bytes as mebibytes
bytes=2147483648
echo "$((bytes / 1024 / 1024)) MiB, $((bytes >> 30)) GiB"
### percent of a quota
used=1610612736 quota=2147483648
pct=$((100 * used / quota))
echo "$pct%"
((pct >= 70)) && echo "compact soon"
### a quorum
for n in 1 2 3 4 5 7; do echo "$n members: quorum $((n / 2 + 1)), may lose $(((n - 1) / 2))"; done
### seconds as hours
s=93784
printf '%dd %02d:%02d:%02d\n' $((s / 86400)) $((s % 86400 / 3600)) $((s % 3600 / 60)) $((s % 60))
### 64-bit overflow
echo $((9223372036854775807 + 1)) $((2 ** 63 - 1))
### fractions are a syntax error
echo $((3 / 2.0))
echo "code $?"
### fractions by awk
awk 'BEGIN { printf "%.2f\n", 10 / 3 }'
awk -v used=1610612736 'BEGIN { printf "%.1f GB\n", used / 1e9 }'
### fractions by bc
echo 'scale=2; 10 / 3' | bc
echo '2^70' | bc
### expr
expr 2 + 3
expr 2 \* 3
expr 5 \> 3
expr length snapshot
expr match etcd-3.5.9 '.*-\(.*\)'
expr substr snapshot 1 4
### expr with a zero result
expr 1 - 1
echo "code $?"
### a sum over a file
printf '10\n20\n12\n' > sizes
sum=0
while read -r n; do sum=$((sum + n)); done < sizes
echo "$sum"
### the largest of some numbers
max=0
for n in 5 17 3; do ((n > max)) && max=$n; done
echo "$max"
### numbers with thousands and hex by printf
printf '%x %X %o %#x %05d %+d\n' 255 255 8 255 42 7
printf '%d\n' 0x1F 010 "'A"
### a counter in a function
next() { ((id++)); }
id=0
next; next; next
echo "$id"
### parentheses
echo $(((1 + 2) * (3 + 4)))
### a missing operand
echo $((5 +))
echo "code $?"
### the comma gives the last value
echo $((a = 2, b = 3, a * b)) "$a$b"
### an array element in an expression
a=(10 20 30)
i=1
echo $((a[0] + a[i] + a[i + 1]))
((a[i]++)); echo "${a[1]}"
### integer square root by a loop
n=200 r=0
while (((r + 1) * (r + 1) <= n)); do ((r++)); done
echo "$r"
### hexadecimal member ids
id=8e9e05c52164694d
echo "$((16#$id))"
printf '%x\n' "$((16#$id))"
### expr matches and compares
expr snap-7.db : 'snap-\([0-9]*\)'; expr abc : b; echo "code $?"; expr abc : '.*'; expr index abcd dc; expr a = a; expr a \< b; expr 7 % 4; expr 10 / 3; expr -3 + 1
expr \( 1 + 2 \) \* 3; expr 0; echo "code $?"; expr '' \| x; expr 1 \& 0; echo "code $?"; expr 2 \>= 10
### expr errors
expr; echo "code $?"; expr 1 +; echo "code $?"; expr 1 / 0; echo "code $?"; expr a + 1; echo "code $?"; expr 1 2; echo "code $?"; expr \( 1; echo "code $?"
### expr counts in a loop
i=0; while [ "$i" -lt 3 ]; do i=$(expr "$i" + 1); done; echo "$i"
### bc and its decimals
echo 'scale=2; 1/3; 2/3*3; 1.50*2; 10%3; 2^0.5; -7/2; .5+.5; 0.0; 1-1.5' | bc 2> /dev/null
echo '7/2; 7%2; 2^10; -3*2; 5.25+1; sqrt(2); sqrt(16)' | bc
echo '1/3' | bc -l; echo 'scale=4; sqrt(2)' | bc; echo '10 > 3; 3 == 4; 2 <= 2' | bc
### bc compares for the shell
load=1.75; if [ "$(echo "$load > 1.5" | bc)" -eq 1 ]; then echo high; fi
if (( $(echo "0.5 < 0.25" | bc -l) )); then echo less; else echo more; fi
### bc with other bases and variables
echo 'obase=16; 255; 4096' | bc; echo 'ibase=2; 1011' | bc; echo 'ibase=16; FF' | bc; echo 'obase=2; 10' | bc
bc <<< 'a=3; b=4; c=a*b; c; a+=2; a; a++; a'; echo '(a=5)' | bc
### bc loops and conditionals
bc << 'END'
for (i = 1; i <= 3; i++) i^2
s = 0
while (s < 10) { s += 4 }
s
if (s > 11) "big
"
/* nothing */
print "total ", s, "\n"
END
### bc errors
echo '1 +' | bc; echo "code $?"; echo '2^200' | bc; echo '2^300' | bc
### bc functions
echo 'e(1); l(10); s(1); c(0); 4*a(1); e(0.5); l(2)/l(10)' | bc -l
