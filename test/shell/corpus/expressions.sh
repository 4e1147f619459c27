### =~ uses POSIX syntax, not Perl's
t() { echo "$? ${BASH_REMATCH[*]}"; }
for r in '\d+' '\w+' '[\d]' 'a+?' '\<b' 'a|ab|abc' '(a|ab)(c|bcd)' '[[:digit:]]{2}' '[:digit:]' '[]x]' 'a)' '(.)\1' '^$' ''; do
  for s in 12 dd aaa 'a b' abcd '\' 'a)' ']' ''; do [[ $s =~ $r ]]; t; done
done
### invalid expressions after =~
for r in '(?:a)' '*a' 'a{' '{"a"' 'a{x}' '[[:word:]]' '[z-a]' '(' 'a\'; do [[ a =~ $r ]]; echo "$r $?"; done
r='('; [[ ! a =~ $r ]]; echo $?; [[ a =~ $r || a ]]; echo $?; [[ a && a =~ $r ]]; echo $?
### quotes and backslashes after =~
t() { echo "$? ${BASH_REMATCH[*]}"; }
[[ a =~ \w ]]; t; [[ w =~ \w ]]; t; [[ 'a\' =~ [\.] ]]; t; [[ 'a\' =~ ["."] ]]; t; [[ b =~ [a"-"c] ]]; t; [[ '\' =~ [\\] ]]; t
[[ 'a <b>' =~ a\ \<(.)\> ]]; t; [[ 'x[1].y' =~ \[([0-9])\]\.y ]]; t; [[ '{"a":1}' =~ '{"a":'([0-9]+)'}' ]]; t; [[ a.c =~ "a.c"$ ]]; t; [[ abc =~ "a.c" ]]; t
[[ 'größe 😀' =~ ^([[:alpha:]]+)\ (.)$ ]]; t; [[ 'k: "v"' =~ \"([^\"]*)\" ]]; t; [[ $'a\nb' =~ ^a.b$ ]]; t; [[ $'a\nb' =~ ^b ]]; t
shopt -s nocasematch; [[ ETCD =~ ^e[a-z]+$ ]]; t
### expr reads basic expressions
for r in '[[:digit:]]*' '[[:xdigit:]]\{2\}' 'a\|ab' '\(a*\)\(b\)' '\w*' '\d' '*' '^a' 'a+' '[]a]*' '\(' 'a\{1'; do
  for s in 12f abd d '*' a+; do expr "$s" : "$r"; echo " $?"; done
done 2>&1
### find -regextype
touch a.db ab.db 'a+.db' 'a{2}.db' aa.db 1.db d.db
for type in emacs posix-basic sed posix-extended; do
  for r in '\./a+\.db' '\./a\+\.db' '\./a\{2\}\.db' '\./\(a\|ab\)\.db' '\./(a|ab)\.db' '\./\d\.db' '\./[0-9+]\.db'; do
    echo "$type $r:" $(find . -regextype $type -regex "$r" | sort)
  done
done
find . -regex '\(' 2>&1; find . -regextype perl 2>&1; find . -iregex '.*/AB\.DB'
### nl and csplit read basic expressions
printf 'a+\naa\n(b)\n7\nö\n' > f
nl -b'pa+' f; nl -b'p^[[:digit:]]\|(' f; nl -b'p^.$' f; nl -b'p\(' f 2>&1
csplit f '/(b)/' '/[[:digit:]]/'; csplit -s f '/\(/' 2>&1
### ambiguous groups
line=$(printf 'ab%.0s' {1..40})
echo "${line}a" | grep -oE '(a|.b|.?b)+c|.*a'
echo "$line" | sed -E 's/(a|.b|.?b)+c|(.*)a/<\2>/'
echo "$line!" | sed -E 's/^(([a-z]+)-?)+$/fits/'
echo "${line}x" | grep -ciE '^(a|A|b|B)*$'
echo 'abc ' | sed -E 's/^(.*|(a+)+){1,2} ?/<\1>/'
[[ $line =~ (a|.b|.?b)+c|.*a ]]; echo "${#BASH_REMATCH[0]}"
echo "$line!" | grep -cE '^((one|two|three|four|five|six|seven|eight|[a-z])+ ?)+$'
### programs that select files by name share the glob syntax
mkdir d; for name in a.db B.db 1.db ']x' 'a(1)' é.db; do echo x > "d/$name"; done
for p in '[[:upper:]]*' '[^a]*.db' '[]a]*' '[[:punct:]]?' '*(1)' '[z-a]' '[a'; do
  echo "$p:" $(find d -name "$p" | sort) / $(grep -rl --include="$p" x d | sort) / $(ls -I "$p" d | sort)
done
### shortest and longest matches of extended globs
shopt -s extglob
for s in 007 abc '  x ' 0😀; do echo "${s#+(0)}|${s##+(0)}|${s##@(a|ab)}|${s#!(a)}|${s%?(c)}|${s%%+([[:space:]])}|${s%@(?)}"; done
