### strings equal and not
a=x
[ "$a" = x ] && echo equal
[ "$a" != y ] && echo differs
test "$a" == x; echo $?
### empty and not
[ -z "" ] && echo empty
[ -n "a" ] && echo full
[ "" ] || echo "an empty word is false"
### numbers
[ 10 -gt 9 ] && echo greater
[ 10 -eq 010 ] && echo "same number"
[ 3 -le 3 ] && [ 2 -lt 3 ] && [ 3 -ge 3 ] && [ 3 -ne 4 ] && echo all
### a non-numeric operand
[ abc -gt 3 ]
echo "code $?"
### an empty variable without quotes
v=
[ $v = x ]
echo "code $?"
[ -n $v ] && echo "and this is true"
### too many arguments
v="a b"
[ $v = "a b" ]
echo "code $?"
### file types
mkdir d; touch f; ln -s f l; ln -s none broken
for x in d f l broken none; do
  printf '%s:' "$x"
  for t in e f d L s r; do test "-$t" "$x" && printf ' %s' "$t"; done
  echo
done
### a non-empty file
touch empty; echo x > full
for f in empty full; do [ -s "$f" ] && echo "$f has data"; done
### an executable script
touch a; chmod +x a
[ -x a ] && echo yes; [ -x script.sh ] || echo no
### newer and older files
touch -d 2026-01-01 old; touch -d 2026-02-01 new
[ new -nt old ] && echo newer
[ old -ot new ] && echo older
[ old -nt old ] || echo "not newer than itself"
[ new -nt none ] && echo "newer than nothing"
### -ef on hard links
touch a; ln a b; touch c
[ a -ef b ] && echo same; [ a -ef c ] || echo other
### and, or, not
[ 1 = 1 -a 2 = 2 ] && echo and
[ 1 = 2 -o 2 = 2 ] && echo or
[ ! -e none ] && echo not
### parentheses in test
[ \( 1 = 2 -o 1 = 1 \) -a 3 = 3 ] && echo yes
### patterns in double brackets
f=snapshot-1.db
[[ $f == *.db ]] && echo "a database"
[[ $f == "*.db" ]] || echo "not this name"
[[ $f != snap* ]] || echo "begins with snap"
### double brackets do not split
v="a b"; none=
[[ $v = "a b" ]] && echo one
[[ $none = "" ]] && echo two
[[ -z $none && -n $v ]] && echo three
### a regular expression with groups
v=v3.5.12
if [[ $v =~ ^v([0-9]+)\.([0-9]+)\.([0-9]+)$ ]]; then
  echo "${BASH_REMATCH[1]} ${BASH_REMATCH[2]} ${BASH_REMATCH[3]} of ${BASH_REMATCH[0]}"
fi
### a regular expression in a variable
re='^[a-z]+-[0-9]+$'
for h in node-1 Node-1 node-x; do [[ $h =~ $re ]] && echo "$h ok" || echo "$h bad"; done
### testing for a number
for n in 12 -3 1.5 a '' 007; do [[ $n =~ ^-?[0-9]+$ ]] && echo "[$n] yes" || echo "[$n] no"; done
### a quoted regular expression is literal
[[ a.c =~ "a.c" ]] && echo 1
[[ abc =~ "a.c" ]] || echo 2
### string ordering
[[ apple < banana ]] && echo sorted
[ b \> a ] && echo too
[[ 10 < 9 ]] && echo "as text"
### numeric operands in double brackets are arithmetic
x=5
[[ x+1 -eq 6 ]] && echo yes
[[ $x -gt 3 && $x -lt 10 ]] && echo between
### groups in double brackets
[[ ( a = b || a = a ) && ! c = d ]] && echo yes
### nocasematch
shopt -s nocasematch
[[ TRUE == true ]] && echo same
case YES in yes) echo same ;; esac
### testing whether a variable is set
a=
[[ -v a ]] && echo set; [[ -v b ]] || echo unset
[ -n "${a+x}" ] && echo "set, though empty"
### case with several patterns
for a in start stop STOP x; do
  case $a in
    start) echo starts ;;
    stop | STOP) echo stops ;;
    *) echo "usage: $a?" ;;
  esac
done
### case fall-through
case a in a) echo one ;& b) echo two ;; c) echo three ;; esac
case abc in a*) echo A ;;& *c) echo C ;;& b*) echo B ;; esac
### case with classes and optional parentheses
for c in a 5 _ ''; do case $c in ([[:alpha:]]) echo letter;; ([0-9]) echo digit;; ('') echo nothing;; (*) echo other;; esac; done
### case returns 0 when nothing matches
false; case x in y) echo no ;; esac; echo $?
### if, elif and else
for n in 95 75 10; do
  if [ "$n" -ge 90 ]; then echo critical
  elif [ "$n" -ge 70 ]; then echo warning
  else echo ok; fi
done
### a command as the condition
printf 'a\nb\n' > f
if grep -q b f; then echo found; fi
if ! grep -q x f; then echo missing; fi
### and-or is not if-else
true && false || echo "runs as well"
### a missing closing bracket
[ 1 = 1
echo "code $?"
### an unknown operator
[ a -foo b ]
echo "code $?"
### a missing fi
if true; then echo a
### a negation directly before a parenthesis
state=up
[[ !($state == up) ]] || echo "is up"
[[ !(-f missing || -d missing) ]] && echo "is missing"
