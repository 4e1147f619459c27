### array elements and length
members=(m1 m2 m3)
echo "${members[0]} ${members[-1]} ${#members[@]} ${members[*]}"
### a name without an index is element 0
members=(m1 m2 m3)
echo "$members"
### appending elements
a=(one)
a+=(two "three four")
a[5]=six
echo "${#a[@]} ${!a[@]}"
printf '<%s>\n' "${a[@]}"
### a slice
a=(a b c d e)
echo "${a[@]:1:3}" "${a[@]: -2}" "${a[@]:3}"
### items joined by a comma
endpoints=(http://m1:2379 http://m2:2379 http://m3:2379)
echo "$(IFS=,; echo "${endpoints[*]}")"
joined=$(printf ',%s' "${endpoints[@]}")
echo "${joined:1}"
### splitting text into an array
IFS=, read -r -a parts <<< "m1,m2,m3"
echo "${#parts[@]} ${parts[1]}"
### substitution on every element
names=(m1 m2 m3)
echo "${names[@]/#/http://}" "${names[@]/%/:2379}" "${names[@]^^}"
### unset leaves a hole
a=(a b c)
unset 'a[1]'
echo "${#a[@]} ${!a[*]}"
a=("${a[@]}")
echo "${!a[*]}"
### mapfile from a command
mapfile -t lines < <(printf 'first line\nsecond\n\nlast\n')
echo "${#lines[@]} [${lines[0]}] [${lines[2]}]"
### readarray with a delimiter
readarray -d , -t parts <<< "a,b,c"
echo "${#parts[@]}" "${parts[0]}"
### mapfile skips and limits
seq 1 10 > n
mapfile -t -s 2 -n 3 some < n
echo "${some[@]}"
### an associative array
declare -A port=([client]=2379 [peer]=2380)
port[metrics]=2381
echo "${port[client]} ${#port[@]}"
for k in $(printf '%s\n' "${!port[@]}" | sort); do echo "$k=${port[$k]}"; done
### words counted with a map
declare -A seen
for w in a b a c a b; do ((seen[$w]++)); done
for w in a b c; do echo "$w ${seen[$w]}"; done
### testing for a key
declare -A host=([m1]=10.0.0.1 [m2]=)
for h in m1 m2 m3; do
  if [[ -v host[$h] ]]; then echo "$h known"; else echo "$h unknown"; fi
done
[[ -n ${host[m2]+x} ]] && echo "m2 is set"
### removing duplicates
declare -A seen=()
for x in b a b c a; do [[ ${seen[$x]} ]] || { seen[$x]=1; echo "$x"; }; done
### a key with spaces
declare -A m
m["a b"]=1
k="c d"; m[$k]=2
echo "${m["a b"]} ${m[$k]}"
### an array passed to a function by name
total() { local -n list=$1; local sum=0 n; for n in "${list[@]}"; do ((sum += n)); done; echo "$sum"; }
sizes=(10 20 12)
total sizes
### options collected in an array
args=(--endpoints=http://127.0.0.1:2379)
[ -n "$CERT" ] && args+=(--cert "$CERT")
args+=(--write-out "table of all")
printf '%s\n' "${args[@]}"
### an empty array under set -u
set -u
a=()
for x in "${a[@]}"; do echo never; done
echo "count ${#a[@]}"
echo "${a[0]}"
### declare -p shows an array
a=(1 "two words" 3)
declare -p a
declare -A m=([k]=v)
declare -p m
### sorting an array
a=(c a b)
sorted=($(printf '%s\n' "${a[@]}" | sort))
echo "${sorted[@]}"
### a loop over indexes
a=(x y z)
for i in "${!a[@]}"; do echo "$i: ${a[i]}"; done
for ((i = ${#a[@]} - 1; i >= 0; i--)); do printf '%s ' "${a[i]}"; done; echo
### arithmetic in a subscript
a=(a b c d)
i=1
echo "${a[i+1]} ${a[$i]} ${a[${#a[@]}-1]}"
### an item that looks like a pattern
files=("*.db" "a b")
for f in "${files[@]}"; do echo "$f"; done
### PIPESTATUS is an array
true | false | (exit 3)
echo "${PIPESTATUS[@]}"
### returning an array through a nameref
members() { local -n out=$1; out=(m1 "m 2"); out+=(m3); }
members list; printf '<%s>' "${list[@]}"; echo
sizes() { local -n into=$1; into=([m1]=5); into[m2]=9; echo "${#into[@]} ${into[m1]}"; }
declare -A by; sizes by; echo "${by[m2]} ${by@a}"
lines() { local -n to=$1; mapfile -t to <<< $'a\nb'; read -ra to <<< "${to[*]} c"; }
lines got; declare -p got
### a nameref is retargeted, printed and unset
a=1 b=2; declare -n r=a; declare -n r=b; echo "$a $b $r ${!r}"; declare -p r
export r; printenv b
unset r; echo "${b-gone} ${!r}"; unset -n r; echo "${r-gone}"
declare -n each; c=3; for each in a c; do each=x$each; done; echo "$a $c"
f() { local -rn fixed=$1; echo "$fixed"; }; f a; a=4; echo $a
### an empty list under set -u
set -u; e=(); n() { echo $#; }; n "${e[@]+"${e[@]}"}"; n ${e[@]+"${e[@]}"}; n "${e[@]:+x}"; n "${e[*]:+x}"; n "${e[@]:-}"; n "${@:+x}"; n "${@+x}" ""; n "a${e[@]:+x}"
e=(a ""); n "${e[@]+"${e[@]}"}"; e=(""); n "${e[@]:+x}"; n "${none[@]+x}" "${none+x}"
### endpoints made of names
a=(m1 m2 m3); echo "${a[@]/#/https://}" "${a[@]/%/:2379}"; (IFS=,; echo "${a[*]}"); unset 'a[1]'; a=("${a[@]}"); echo ${!a[@]} "${a[-1]}"; b=("${a[@]:1}"); echo ${#b[@]}; e=(); set -u; echo "${e[@]+"${e[@]}"}" "${e[*]:-none}"; [[ " ${a[*]} " =~ " m3 " ]] && echo in
### keys with blanks and brackets
declare -A m; k='a b'; m[$k]=1; m["x]"]=2; ((m[c]++)); ((m[$k]+=2)); m[d]+=x; [[ -v m[c] ]] && echo has; [[ ${m[z]+_} ]] || echo not; unset "m[$k]"; unset 'm[c]'; for k in "${!m[@]}"; do echo "$k=${m[$k]}"; done | sort; declare -A u=([http://m1:2379]=up); e=http://m1:2379; echo ${u[$e]}; f() { local -A c; c[a]=1; echo ${#c[@]}; }; f; f
### indirect expansion of an array
a=(1 "2 3"); r='a[@]'; printf '<%s>' "${!r}"; n=a; eval "x=(\"\${$n[@]}\")"; echo ${#x[@]}; v=U; echo "${!v:-dflt}"; set -- p q; i=2; echo ${!i} ${!#} "${@: -1}" "${@:1:$#-1}" "${*:2}"; printf -v "$v" %s z; echo $U; declare "$v=w"; echo $U; read "$v" <<< y; echo $U
### declare parses an array from a string
declare -a s="(a 'b c')"; echo ${#s[@]}; declare -A m="([a]=1 [b]=2)"; echo ${m[b]}; f() { local -a l="($1)"; echo ${#l[@]}; }; f '1 2 3'; x="(a)"; declare y=$x; echo $y
### a nameref with the same name as its target
add() { local -n list=$1; list+=(m2); echo "${list[@]}"; }
list=(m1); add list 2> said; echo "${list[@]}"; head -1 said; rm said
### a single-quoted subscript is expanded by the builtin
declare -A seen=([a]=1 ["b c"]=2 ["e f"]=3 [d]=4); key="b c"
test -v 'seen[$key]' && echo there
name='seen[$key]'; echo "${!name}"
printf -v 'seen[$key]' %s 5; read -r 'seen["d"]' <<< 6; echo "${seen[$key]} ${seen[d]}"
unset 'seen[$key]' 'seen["a"]'; key="e f"; unset "seen[$key]"; echo "${!seen[@]}"
list=(x y z); at=1; unset 'list[$at]'; echo "${list[@]}"
[[ -v seen[d]z ]]; echo $?
### a quoted key in arithmetic
declare -A count=([up]=2)
(( count['up']++, count['down'] = count['up'] * 2 )); echo "${count[up]} ${count[down]}"
### mapfile drops NUL bytes
touch "a b" c; mapfile -d '' files < <(printf '%s\0' "a b" c); ls -1 "${files[@]}"
