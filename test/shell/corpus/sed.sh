### replacing the first match and all matches
echo 'a-b-c' | sed 's/-/_/'
echo 'a-b-c' | sed 's/-/_/g'
echo 'a-b-c' | sed 's/-/_/2'
### other delimiters
echo /var/lib/etcd | sed 's#/var/lib#/data#; s|etcd|db|'
### & and back-references
echo 'm1 m2' | sed 's/m[0-9]/<&>/g'
echo 'first second' | sed 's/\(.*\) \(.*\)/\2 \1/'
echo 'port=2379' | sed -E 's/([a-z]+)=([0-9]+)/\2 is the \1/'
### lines by number
seq 10 > n
sed -n 3p n; sed -n '4,6p' n; sed -n '$p' n; sed -n '9,$p' n
### deleting lines
seq 5 | sed 2d
seq 5 | sed '2,4d'
printf '# c\na\n\nb\n' | sed '/^#/d; /^$/d'
### between two patterns
cat <<X > f
before
BEGIN
inside
END
after
X
sed -n '/BEGIN/,/END/p' f
sed '/BEGIN/,/END/d' f
### a file changed in place
printf 'name: old\nport: 1\n' > conf
sed -i 's/old/new/' conf
cat conf; ls
### in place with a backup
echo a > f
sed -i.bak s/a/b/ f
cat f f.bak
### inserting and appending lines
printf 'one\ntwo\n' > f
sed '1a after one' f
sed '2i before two' f
sed '1c changed' f
### a flag added to a manifest
cat > etcd.yaml <<X
    - etcd
    - --name=m1
    - --data-dir=/var/lib/etcd
X
sed -i '/--name=/a\    - --quota-backend-bytes=8589934592' etcd.yaml
cat etcd.yaml
### the data directory of a manifest replaced
printf -- '- --data-dir=/var/lib/etcd\n  path: /var/lib/etcd\n' > m.yaml
sed -i 's#/var/lib/etcd#/var/lib/etcd-restored#g' m.yaml; cat m.yaml
### a variable in the script
new='http://m2:2379'
echo 'url=x' | sed "s|url=.*|url=$new|"
### transliteration with y
echo hello | sed 'y/elo/ipa/'
### only matching lines
printf 'a=1\nb=1\n' | sed '/^b/s/1/2/'
printf 'a=1\nb=1\n' | sed '/^b/!s/1/2/'
### the p flag prints replaced lines
printf 'a\nb\n' | sed -n 's/a/A/p'
### q exits early
seq 1000 | sed 3q
seq 5 | sed -n '2{p;q}'
### spaces at both ends
printf '  text here  \n' | sed 's/^[ \t]*//; s/[ \t]*$//' | tr ' ' .
### several scripts
echo abc | sed -e s/a/1/ -e s/b/2/
### lines joined
printf 'a\nb\nc\n' | sed ':a;N;$!ba;s/\n/,/g'
### every second line
seq 6 | sed -n 'n;p'
seq 6 | sed '1~2d'
### reversing lines with the hold space
seq 3 | sed -n '1!G;h;$p'
### a script in a file
printf 's/a/b/\ns/b/c/\n' > s.sed
echo a | sed -f s.sed
### case-insensitive matching
echo 'Error error' | sed 's/error/ok/Ig'
### upper case by replacement
echo 'hello world' | sed 's/\w\+/\u&/g; s/w.*/\U&/I'
### line numbers
printf 'a\nb\n' | sed = | sed 'N;s/\n/ /'
### a missing file
sed p none; echo "code $?"
### an invalid script
echo a | sed 's/a/b'
echo "code $?"
### an unknown command
echo a | sed k; echo "code $?"
### a key in an ini section
cat > app.ini <<X
[a]
port=1
[b]
port=1
X
sed -i '/^\[b\]/,/^\[/ s/^port=.*/port=2/' app.ini; cat app.ini
### commenting and uncommenting lines
printf '#PermitRoot yes\nPort 22\n' > c
sed -i 's/^#\(PermitRoot\)/\1/; s/^Port/#&/' c; cat c
### comma lists to lines
echo 'm1=http://a,m2=http://b' | sed 's/,/\n/g'
### a certificate's body
cat <<X | sed '1d;$d' | tr -d '\n'; echo
-----BEGIN-----
QUJD
REVG
-----END-----
X
### branches
printf 'x=1\ny=2\n' | sed -n '/x/{s/1/one/;t ok};s/$/ rest/;:ok;p'
### written to another file
printf 'a\nb\n' | sed -n '/b/w out'
cat out
### NUL-separated input
printf 'a\0b\0' | sed -z 's/^/x/' | tr '\0' ' '; echo
### references to the whole match
echo 'a b' | sed 's/b/[&] \& [\0]/'
echo 'ab' | sed 's/\(a\)\(b\)/\2\1/; s/$/./'
### replacing the nth match
echo aaaaa | sed 's/a/b/3'; echo aaaaa | sed 's/a/b/3g'; echo aaaaa | sed 's/a/b/g3'; echo 'a a' | sed -n 's/a/b/2p'; echo a | sed 's/a/b/2'
### empty matches
echo abc | sed 's/x*/-/g'; echo baaac | sed 's/a*/x/g'; echo baaac | sed 's/a*/x/2'; echo hello | sed 's/l*/X/3'; echo abc | sed 's/$/!/; s/^/> /'; echo abc | sed 's/b*$/x/g'
### anchors only once
echo aaa | sed 's/^a/b/g'; echo aaa | sed 's/a$/b/g'; echo 'a^b$' | sed 's/a^b$/x/; s/\$$/y/'
### delimiters in the pattern
echo a/b | sed 's/a\/b/x/'; echo 'a|b' | sed 's|a\|b|x|'; echo 'a+b aab' | sed 's+a\+b+x+'; echo a/b | sed 's/[/]/x/'; echo 'a,b' | sed '\,a\,b,s,a,x,'; echo a | sed 'sxaxbx'; echo a/b | sed 's#/#\##'
### case conversion
echo 'hello WORLD' | sed 's/\w\+/\L\u&/g'; echo 'hello world' | sed -E 's/(\w+) (\w+)/\U\1\E \u\2/'; echo 'HELLO' | sed 's/.*/\L&/'; echo 'ab cd' | sed -E 's/(..) (..)/\u\1\U-x\2-\l\E\2Y/'; echo Abc | sed 's/./\l&/'; echo 'a b' | sed 's/\(a\) \(b\)/\u\1\n\u\2/'
### converting between flag and environment variable names
echo data-dir | sed 's/-/_/g; s/.*/ETCD_\U&/'; echo ETCD_DATA_DIR | sed 's/^ETCD_//; s/_/-/g; s/.*/--\L&/'
### special characters
echo 'a b' | sed 's/ /\t/'; echo 'a b' | sed 's/ /\n/'; printf 'a\tb\n' | sed 's/\t/ /'; echo abc | sed 's/b/\x41\o101\d065/'; echo 'a&b' | sed 's/b/\x26/'; echo a | sed 's/a/\cA/' | od -An -c; echo axb | sed 's/a\x2eb/X/'
### a line break in the script
echo a,b | sed 's/,/\
/'; printf 'a\nb\n' | sed 'N;s/\n/+/'; printf 'a\nb\n' | sed 'N
s/a/1/
s/b/2/'
### backslashes
echo 'a\b' | sed 's/\\/\//'; echo 'C:\dir' | sed 's/\\/\\\\/g'; echo 'a/b' | sed 's/\//\\/'; echo 'a\b' | sed 's/[\]/x/'; echo 'a.b' | sed 's/[\.]/x/'; echo 'say "hi"' | sed 's/"/\\"/g'
### quotes
echo "it's" | sed "s/'/\"/"; echo "it's" | sed 's/'"'"'/`/'; echo 'key: "v"' | sed 's/.*"\(.*\)".*/\1/'; echo 'x="1"' | sed -E 's/^x="?([^"]*)"?$/\1/'
### the longest alternative
echo foobar | sed -E 's/foo|foobar/X/'; echo abcd | sed -E 's/(a|ab)(c|bcd)?/[\1][\2]/'; echo abc | sed 's/b\|ab/X/'; echo 'm1 m12' | sed -E 's/m1|m12/x/g'
### groups that did not take part
echo abc | sed -E 's/(b)|(z)/<\1\2>/g'; echo aab | sed -E 's/(a|b)*/<\1>/'; echo ac | sed 's/a\(b\)*c/[\1]/'
### thousands separators
echo 12345678 | sed -E ':a;s/([0-9])([0-9]{3})($|,)/\1,\2\3/;ta'
echo 1234567 | sed ':a;s/\B[0-9]\{3\}\>/,&/;ta'
### centring and padding
echo a | sed -e :a -e 's/^.\{1,9\}$/ & /;ta'; echo 7 | sed ':a;s/^.\{1,3\}$/0&/;ta'
### extended and basic
echo 'aab+' | sed -E 's/a{2}b\+/x/'; echo 'aab+' | sed 's/a\{2\}b+/x/'; echo 'a|b' | sed 's/a|b/x/'; echo 'a(b)' | sed 's/(b)//'; echo 'a(b)' | sed -r 's/\((b)\)/\1/'; echo 'ab' | sed 's/a\?b\+/x/'
### bracket expressions
echo 'a]b' | sed 's/[]]/x/'; echo 'a1 b2' | sed 's/[^0-9]//g'; echo 'a b' | sed 's/[[:space:]]/_/'; echo 'Ab1' | sed 's/[[:upper:]]/u/;s/[[:digit:]]/d/'; printf 'a\tb c\n' | sed 's/[\t ]/_/g'; echo 'a-b' | sed 's/[a-]*/x/'
### word boundaries
echo 'cat concat' | sed 's/\bcat\b/dog/g'; echo 'cat concat' | sed 's/\<c/C/g'; echo 'cat concat' | sed 's/t\>/T/g'; echo 'a_b c' | sed 's/\w*/W/'; echo 'a b' | sed 's/\W/_/;s/\s//g'
### lines by numbers and steps
seq 9 > n
sed -n '3p;5p' n; sed -n '2,+2p' n; sed -n '4,~4p' n; sed -n '2~3p' n; sed -n '0~4p' n; sed -n '$!p' n | tail -n 1; sed '3,$d' n; sed '2,8d' n; sed -n '8,3p' n
### lines by patterns
seq 12 > n
sed -n '/1/p' n; sed -n '/5/,/7/p' n; sed -n '/5/,+1p' n; sed -n '/1$/,3p' n; sed -n '/^9/,$p' n; sed -n '3,/1/p' n; sed '/[2-9]/d' n
### a range that restarts
printf 'a\n1\nb\n2\na\n3\nb\na\n4\n' | sed -n '/a/,/b/p'; seq 9 | sed -n '/[15]/,/[37]/p'
### a range that ends where it begins
printf 'x a x\nb\nx\nc\n' | sed -n '/x/,/x/p'; printf 'x\nb\nx\nc\n' | sed -n '0,/x/p'; printf 'x\nb\nx\nc\n' | sed -n '1,/x/p'
### only the first match in a file
printf 'port=1\nport=1\n' | sed '0,/port/s/1/2/'; printf 'a\na\na\n' | sed '0,/a/d'; printf 'a\na\n' | sed -e '1s/a/b/;t' -e '1,//s//c/'
### negated addresses
seq 5 | sed '2!d'; seq 5 | sed '2,3!s/^/x/'; seq 5 | sed -n '/[24]/!p'; seq 3 | sed '2 ! s/$/!/'; seq 3 | sed '$!s/$/,/'
### the last line
seq 3 | sed '$d'; seq 3 | sed -n '$p'; seq 3 | sed '$s/3/end/'; seq 3 | sed -n '$='; printf '' | sed -n '$='; seq 3 | sed '$!d'
### blocks
seq 4 | sed -n '2,3{s/$/x/;p}'; seq 4 | sed '/2/{s/2/two/;n;s/3/three/}'; seq 5 | sed '2,4{/3/!d}'; seq 5 | sed '/2/,/4/{//!d}'; seq 3 | sed -n '/2/ { p ; p } ; 3 { p }'; seq 3 | sed '{;2d;}'
### blocks over several lines
seq 4 | sed '
# the second
2 {
  s/2/two/   # in words
  a\
after
}
/4/ d
'
### lines before and after
printf 'a\nb\n' > f
sed '/a/a\after' f; sed '/b/i\before' f; sed '/a/c\changed' f; sed '$a end' f; sed '1i top' f; sed 'a\' f
### added text with leading spaces
echo x > f
sed 'a\  two' f; sed 'a   none' f; sed 'a\
  next' f; sed 'i\	tab' f; sed 'a \  two' f; sed '1i\\tback' f; sed 'a\text' f
### several lines at once
echo x | sed 'a one\
two\
three'; echo x | sed 'a one\ntwo'; echo x | sed '1i # made\n# by hand'; echo x | sed -e 'a\' -e '  - item'; echo x | sed -e '1{a one' -e '}'
### escapes in added text
echo x | sed 'a a\tb \\ c\d "e"'; echo x | sed 'a foo } ; p'; echo x | sed "a it's"; echo x | sed 'c new\'
### c on ranges
seq 6 | sed '2,4c\new'; seq 6 | sed '2,4!c\new'; seq 6 | sed '/3/,$c end'; seq 6 | sed '$!N;2,4c\new'; seq 4 | sed '2{c\two
}'
### changing an existing flag and adding another
cat > m.yaml <<X
    - --name=m1
    - --quota-backend-bytes=1
    image: etcd:3.5.0
X
sed -i -E 's/(--quota-backend-bytes=).*/\18589934592/' m.yaml; sed -i '/--name=/a\    - --auto-compaction-retention=1' m.yaml; sed -i 's|\(image: etcd:\).*|\13.6.0|' m.yaml; cat m.yaml
sed -n 's/.*--name=//p' m.yaml; sed '/image:/i\    # the program' m.yaml | tail -n 2
### settings
printf '#A=1\nB=2\n  C = 3\n' > conf
sed -i 's/^#\?A=.*/A=9/; s/^B=.*/B="x y"/; s/^\s*C\s*=\s*/C=/' conf; cat conf; sed -n 's/^B=//p' conf; sed 's/=.*//' conf; sed -n '/^A=/{s///;p}' conf
### comments and empty lines
printf '# a\n\nb # c\n   \n  d\n' > f
sed '/^\s*#/d; /^\s*$/d' f; sed 's/\s*#.*//' f; sed -e 's/#.*$//' -e '/^ *$/d' f; sed 's/^/# /' f; sed '/^$/N;/\n$/D' f
### spaces
printf '  a   b  \n' | sed 's/^ *//;s/ *$//;s/  */ /g'; printf 'a b\n' | sed 's/^/    /'; printf '    a\n' | sed 's/^  //'; printf 'a  \n' | sed 's/[[:space:]]*$//' | od -An -c
### windows lines
printf 'a\r\nb\r\n' | sed 's/\r$//' | od -An -c; printf 'a\nb\n' | sed 's/$/\r/' | od -An -c
### lines joined in several ways
seq 4 | sed 'N;s/\n/ /'; seq 5 | sed 'N;N;s/\n/,/g'; seq 3 | sed ':a;N;$!ba;s/\n/ /g'; seq 3 | sed -e ':a' -e '$!{N;ba' -e '}' -e 's/\n/+/g'; printf 'a\\\nb\nc\n' | sed ':a;/\\$/{N;s/\\\n//;ba}'; seq 3 | sed -z 's/\n/,/g;s/,$/\n/'
### paragraphs
printf 'a\nb\n\nc\nd\n' | sed -n '/^$/!{H;$!d};x;s/\n/ /g;p'; printf 'a\n\n\n\nb\n' | sed '/./,/^$/!d'; printf 'a\nb\n' | sed G; printf 'a\nb\n' | sed -n 'p;G;/\n$/{s/.*//;p}'
### the hold space
seq 3 | sed x; seq 3 | sed -n 'H;${x;s/\n/,/g;s/^,//;p}'; seq 3 | sed -n '2{h;d};${G;p}'; seq 3 | sed 'h;s/$/x/;G'; seq 4 | sed -n 'h;n;G;p'; seq 3 | sed '1{h;d};g'
### selecting lines from the end
seq 5 | sed '1!G;h;$!d'; seq 9 | sed -e :a -e '$q;N;4,$D;ba'; seq 5 | sed '$!N;$!D'; seq 5 | sed 'N;$!P;$!D;$d'
### removing duplicate lines
printf 'a\na\nb\nb\nb\nc\n' | sed '$!N;/^\(.*\)\n\1$/!P;D'; printf 'a\na\nb\n' | sed -n '$!N;/^\(.*\)\n\1$/p'
### the next line
seq 6 | sed 'n;d'; seq 5 | sed '$!{n;d}'; seq 3 | sed -n 'n;p'; seq 5 | sed -n '/2/{n;p}'; seq 5 | sed '/2/{N;d}'; seq 3 | sed 'N;N;N;s/\n/,/g'; seq 2 | sed 'n;n;s/$/x/'
### P and D
seq 4 | sed -n '$!N;P'; seq 4 | sed '$!N;P;D'; printf 'a\nb\n' | sed 'N;P;s/.*\n//;s/$/!/'; printf 'a\nb\n' | sed 'N;D'
### anchors in a multi-line pattern space
printf 'one\ntwo\n' | sed 'N;s/^t/x/'; printf 'one\ntwo\n' | sed 'N;s/^t/x/M;s/e$/E/M'; printf 'one\ntwo\n' | sed 'N;s/\`o/O/M;s/o\'"'"'/0/M'; printf 'a\nb\n' | sed 'N;s/^./x/Mg'
### labels and jumps
printf 'a\nb\n' | sed '/a/b end;s/$/ !/;:end'; printf 'a\nb\n' | sed '/a/bx;s/$/!/;:x;s/^/>/'; printf 'a\nb\n' | sed -n 's/a/x/;t out;b;:out;p'; printf 'a\nb\n' | sed 's/a/x/;T;s/$/ changed/'; printf 'a\n' | sed 'b;s/a/b/'; printf 'aaa\n' | sed ': loop; s/aa/a/; t loop'
### reading a line resets the t flag
printf 'a\nb\n' | sed -n 's/a/x/;n;tz;p;b;:z;s/$/ jumped/p'; printf 'a\n' | sed 's/a/b/;ta;s/$/1/;:a;tb;s/$/2/;:b'
### missing labels
echo a | sed 'b nowhere'; echo "code $?"; echo a | sed ':'; echo "code $?"; echo a | sed '1:x'; echo "code $?"
### y with special characters
echo 'a/b' | sed 'y/\//|/'; echo 'a\b' | sed 'y/\\/|/'; echo 'abc' | sed 'y/abc/\n\t-/'; echo 'héllo' | sed 'y/é/e/'; echo ABC | sed 'y/ABCDEFGHIJKLMNOPQRSTUVWXYZ/abcdefghijklmnopqrstuvwxyz/'; echo 'a-b]' | sed 'y/-]^/_)x/'
### y errors
echo a | sed 'y/ab/c/'; echo "code $?"; echo a | sed 'y/ab/'; echo "code $?"; echo a | sed 'y/a/b/g'; echo "code $?"
### exit codes of a script
echo a | sed q5; echo "code $?"; echo a | sed 'Q 3'; echo "code $?"; seq 3 | sed -n '2{p;q}'; echo "code $?"; seq 3 | sed '/2/Q'; echo "code $?"; seq 3 | sed '2q;s/$/x/'
### appended text before q
seq 3 | sed 'a x
2q'; seq 3 | sed '2q;a x'; seq 3 | sed '2{a y
d}'; seq 3 | sed '2{i\foo
d}'; seq 2 | sed 'a x
n'
### = and F
printf 'a\nb\n' > f
sed = f; sed -n '/b/=' f; sed F f; sed -n '$=' f f; sed -n '1F' - < f; sed -s -n '$=' f f
### the l command
printf 'a\tb\\\001\303\251\n' | sed -n l; seq 40 | tr '\n' ' ' | sed -n 'l;l 20;l 0'; echo abcdef | sed -l 4 -n l; printf 'a\nb\n' | sed -n 'N;l'
### several files
seq 2 > a; seq 3 4 > b
sed -n '1p;$p' a b; sed -s -n '1p;$p' a b; sed -n '3p' a b; sed 1d a b; sed -s 1d a b
### r inserts a file
printf 'x\ny\n' > in; seq 3 > f
sed '2r in' f; sed '$r in' f; sed 'r none' f; sed '/2/{r in
d}' f; sed 'R in' f; echo from input | sed '1r /dev/stdin' f
### files without a final newline
printf 'a\nb' > f; printf 'x' > in
sed 's/b/c/' f; echo; sed 'a z' f; sed p f; echo; sed 'r in' f; echo; sed -n 'H;${x;s/\n/,/g;p}' f; echo; sed x f; sed '$!d' f f; echo; sed = f
### written to files
seq 4 > f
sed -n 's/2/two/w out' f; cat out; sed -n '/[13]/w odd
/[24]/w even' f; cat odd even; sed -n '2w /dev/stdout' f; sed 's/1/one/pw out' f; cat out; sed -n '3w /dev/stderr' f
### in place, several files
echo a > f; echo a > g
sed -i s/a/b/ f g; cat f g; sed -i '1i top' f; sed -i '$a end' f; sed -i 2d f; cat f; sed -i -e 's/top/x/' -e '/end/d' f; cat f
### in place, with different backup options
for f in a b c d; do echo 1 > $f; done
sed -i.bak s/1/2/ a; sed --in-place=.old s/1/2/ b; sed -i'old_*' s/1/2/ c; sed -ni '/1/p;p' d; ls; cat a b c d; sed -i -n 1p d; cat d
### in place, with an early exit
seq 9 > f; sed -i 3q f; cat f; sed -i '/2/Q' f; cat f; sed -i d f; wc -c < f
### in place keeps the mode
echo 'echo a' > s; chmod 755 s; sed -i s/a/b/ s; ./s; stat -c %a s
### in place, through a link
echo a > f; ln -s f l; sed -i --follow-symlinks s/a/b/ l; cat f; [ -L l ] && echo link; sed -i s/b/c/ l; [ -L l ] || echo file; cat f
### in-place errors
mkdir d; echo a > f
sed -i s/a/b/ none; echo "code $?"; sed -i s/a/b/ d f; echo "code $?"; cat f; sed -i s/a/b/; echo "code $?"
### a directory and a missing file
mkdir d; echo a > f
sed p d; echo "code $?"; sed p none f; echo "code $?"; sed -n 1p f none; echo "code $?"
### invalid scripts
for script in 's/a' 's/a/b/k' 's/a/b/gg' 's/a/b/pp' 's/a/b/0' 's/a/b/2 3' 'p p' '{p' 'p}' '1,p' '1,2' '0p' '1!!p' '+1p' '1,2q' '1#x' 'a' 'r' '/a' '{1}'; do echo a | sed "$script"; echo "$script: $?"; done
### invalid expressions
for script in 's/\(a/b/' 's/a\)/b/' 's/[a/b/' 's/a\{1/b/' 's/a\{2,1\}/b/' 's/a/\1/' 's/[[:x:]]/b/' 's/[:space:]/b/' '//p' 's//x/' 's//x/I' 's/\{1\}/b/' '/a\(/p'; do echo a | sed "$script"; echo "$script: $?"; done
### invalid extended expressions
for script in 's/(a/b/' 's/a)/b/' 's/*a/b/' 's/a{x/b/' 's/a{1/b/' 's/a|*b/b/' 's/(a)/\2/'; do echo a | sed -E "$script"; echo "$script: $?"; done
### error positions
echo a | sed -e p -e 's/a/b'; printf 'p\nk\n' > s.sed; echo a | sed -f s.sed; printf 's/a/b/\n{p\n' > s.sed; echo a | sed -f s.sed; echo a | sed 'p;p;k'; echo a | sed -f none; echo "code $?"
### no script
sed -n 2>&1 | head -n 3; sed > out 2>&1; echo "code $?"; sed --nosuch p 2>&1 | head -n 1; sed -k p 2>&1 | head -n 1; sed -e 2>&1 | head -n 1
### help and version
sed --version | head -n 1; sed --help | head -n 3; sed --help | wc -l; sed --version | wc -l
### long options
seq 3 > f
sed --quiet 2p f; sed --silent 2p f; sed --expression=2d f; echo 3d > s; sed --file=s f; sed --regexp-extended 's/(2)/<\1>/' f; sed --null-data 's/\n/,/g' f; echo; sed --separate -n '$p' f f; sed --line-length=3 -n l f; sed --unbuffered 1q f
### grouped options
seq 3 > f
sed -ne 2p f; sed -nE '/(2|3)/p' f; sed -En 's/(1)/[\1]/p' f; sed -nf <(echo 2p) f; sed 2d f -n; sed -n -- 2p f; sed -nre 's/(3)/\1/p' f
### executable sed scripts
cat > join.sed <<'X'
#!/bin/sed -nf
# joins all lines
H
$ {
  x
  s/\n/ /g
  s/^ //
  p
}
X
seq 3 | sed -nf join.sed; printf '#n\n2p\n' > quiet.sed; seq 3 | sed -f quiet.sed; seq 3 | sed '#n
2p'; seq 2 | sed '#no'
### a comment after commands
echo a | sed 's/a/b/ # first'; echo a | sed 'p # twice'; echo a | sed '/a/{ # begin
s/a/c/ # change
} # end'
### an empty expression reuses the last one
printf 'a1\nb1\n' | sed '/a/s//x/'; echo aXa | sed 's/a/b/;s//c/'; echo a1 | sed -E '/([a-z])([0-9])/s//\2\1/'; printf 'a\nb\n' | sed -n '/a/,//p'
### case-insensitive addresses
printf 'Error\nerror\nok\n' > f
sed -n '/error/Ip' f; sed 's/ERROR/x/i' f; sed '/ok/I,$d' f; sed -n '/E/I,/O/Ip' f
### unicode
echo 'é' | sed 's/./x/'; echo 'ÄÖ' | sed 's/.*/\L&/'; echo 'ñandú' | sed 's/\w\+/<&>/'; printf 'a\302\240b\n' | sed 's/\xc2\xa0/ /'; echo '🚀x' | sed 's/^.//'; echo 'aé' | sed 's/[^a]/-/'; echo 'über' | sed 's/./\u&/'
### invalid UTF-8
printf '\377\376a\n' | sed 's/a/b/' | od -An -c; printf '\377a\n' | sed 's/.*/X/' | od -An -c; printf 'a\0b\n' | sed 's/b/c/' | od -An -c
### NUL-separated lines
printf 'a\nb\0c\0' | sed -z 's/\n/,/' | tr '\0' '|'; echo; printf 'a\0b\0c\0' | sed -z 2d | tr '\0' '|'; echo; printf 'a\0b\0' | sed -z 'N;s/\x00/+/' | tr '\0' '|'; echo; printf 'a\nb\0' | sed -z 's/^b/x/M;s/a$/y/' | tr '\0' '|'; echo
### long lines
printf '%05000d\n' 7 | sed 's/0//g'; printf '%05000d\n' 7 | sed 's/0*7$/x/' | wc -c
### streaming output
(echo a; sleep 0.1; echo b) | sed 's/$/!/' | while read -r line; do echo "got $line"; done; (echo a; sleep 0.1; echo b) | sed -u 's/$/!/'
### reads no more than it needs
while :; do echo y; done | sed 2q; while :; do echo a; done | sed -n '3{p;q}'; seq 5 > n; { sed -u 2q; echo rest; cat; } < n
### a loop over files
for n in 1 2; do echo "id=$n" > $n.conf; done
for f in *.conf; do sed -i "s/^id=.*/&-${f%.conf}/" "$f"; done; cat ./*.conf
### variables in a script
dir=/var/lib/etcd; name='a&b'
echo 'dir=x name=y' | sed "s|dir=[^ ]*|dir=$dir|"; echo 'name=y' | sed "s/y/$(printf %s "$name" | sed 's/[&/\]/\\&/g')/"; n=2; seq 3 | sed -n "${n}p"; seq 3 | sed "$((n+1))d"; seq 4 | sed -n "$n,\$p"
### columns
echo 'a b c' | sed 's/^\([^ ]*\) \([^ ]*\).*/\2 \1/'; echo a:b:c | sed 's/[^:]*$//'; echo a:b:c | sed 's/:.*//'; echo /a/b/c.txt | sed 's|.*/||; s/\.[^.]*$//'; echo 'k = v' | sed -E 's/^(\S+)\s*=\s*(.*)$/\2 is \1/'
### removing a table's border
printf '+---+---+\n| a | b |\n+---+---+\n' | sed '/^+/d; s/^| *//; s/ *|$//; s/ *| */,/g'
### parsing URLs
echo 'https://10.0.0.1:2379/health?x=1' | sed -E 's|^(https?)://([^:/]+):([0-9]+)(/[^?]*).*|\1 \2 \3 \4|'
### members of a cluster
echo 'm1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380' > c
sed 's/,/\n/g' c | sed -n 's/^m2=//p'; sed -E 's/,?m1=[^,]*,?//' c; sed 's/2380/2379/g; s/m[0-9]*=//g' c; sed 's/$/,m3=http:\/\/10.0.0.3:2380/' c
### a section of a file
printf '[Unit]\nA=1\n[Service]\nB=2\nC=3\n[Install]\nD=4\n' > u
sed -n '/\[Service\]/,/^\[/{/^\[/!p}' u; sed '/\[Service\]/a Restart=always' u | head -n 4; sed '/^\[Unit\]/,/^\[Service\]/{/^\[Service\]/!d}' u; sed -n '/Service/,$p' u | sed 1d
### in a sandbox
echo a | sed --sandbox s/a/b/; echo a | sed --sandbox 'w x'; echo "code $?"; echo a | sed --sandbox 'r x'; echo "code $?"
### --posix
echo a | sed --posix 's/a/b/'; echo a | sed --posix 'a\
b'; echo a | sed --posix 'a b'; echo "code $?"
### versions
echo a | sed 'v 4.2;p'; echo a | sed 'v 99.1'; echo "code $?"
### blanks between address and command
seq 3 | sed '  2  d'; seq 5 | sed ' 2 , 4 d'; seq 3 | sed -n '  /2/   p  '; seq 3 | sed '1d ; 3d'; seq 3 | sed ';;2d;;'; seq 3 | sed '1 , $ ! d'
### unusual step addresses
seq 9 | sed -n '2~0p'; seq 9 | sed -n 0~0p; seq 9 | sed -n '5,~3p'; seq 9 | sed -n '6,~3p'; seq 9 | sed -n '/3/,~4p;/8/,+0p'; seq 9 | sed -n '2,4{N;N;N;p}'
### emptying the pattern space
seq 3 | sed '2z'; seq 3 | sed '2s/.*//'; seq 3 | sed -n '2{s/2//;p}'
### q on a line without a newline
printf a | sed q; printf a | sed -n 'p;q'; printf a | sed Q; printf 'a' | sed -n P; echo; printf a > f; sed -i q f; wc -c < f
### -z with inserted text
printf 'a\0b\0' | sed -z '=;1i x
$a y
2c z' | tr '\0' '|'; printf 'a\0' | sed -nz 'l;F' | tr '\0' '|'
### a range that starts and ends on the last line
seq 4 | sed -e '3b' -e '3,$c end'; seq 3 | sed -n '$,1p;3,$p'
### the backup is the old file, and replaces a symlink
echo 1 > f; echo kept > other; ln -s other f.bak; touch -d 2026-01-02 f; sed -i.bak s/1/2/ f; date -r f.bak +%F; cat f f.bak other
mkdir old; sed -i'old/*' s/2/3/ f; cat old/f; ln -s f l; sed -i.was s/3/4/ l; readlink l.was; cat l f
