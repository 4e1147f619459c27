### a field
echo '{"name":"m1","port":2379}' | jq .name
echo '{"name":"m1","port":2379}' | jq -r .name
### pretty and compact output
echo '{"b":1,"a":[1,2,{"c":null}],"e":{},"f":[]}' > j
jq . j; jq -c . j; jq -S -c . j
### items of a list
cat <<X | jq -r '.members[].name'
{"members": [{"name": "m1"}, {"name": "m2"}]}
X
### client urls joined
cat <<X | jq -r '[.members[].clientURLs[]] | join(",")'
{"members":[{"clientURLs":["http://m1:2379"]},{"clientURLs":["http://m2:2379"]}]}
X
### the leader of an endpoint status
cat > status.json <<X
[{"Endpoint":"m1:2379","Status":{"header":{"member_id":11,"revision":8},"leader":22}},
 {"Endpoint":"m2:2379","Status":{"header":{"member_id":22,"revision":8},"leader":22}}]
X
jq -r '.[] | select(.Status.leader == .Status.header.member_id) | .Endpoint' status.json
jq '.[0].Status.header.revision' status.json
### select, length, keys
echo '[{"n":"a","s":5},{"n":"b","s":9}]' > j
jq -c '.[] | select(.s > 6)' j; jq length j; jq -c '.[0] | keys' j; jq -c 'map(.s)' j; jq 'map(.s) | add' j
### string interpolation
echo '[{"n":"a","s":5},{"n":"b","s":9}]' | jq -r '.[] | "\(.n)=\(.s)"'
### a table
echo '[{"n":"a","s":5},{"n":"b","s":9}]' | jq -r '.[] | [.n, .s] | @tsv'
echo '[{"n":"a","s":5},{"n":"b","s":9}]' | jq -r '.[] | [.n, .s] | @csv'
### a missing field and its default
echo '{"a":null}' | jq '.a, .b, (.c // "none"), .d.e'
### variables
jq -n --arg name m1 --argjson port 2379 '{name: $name, port: $port}'
jq -nc --arg a 'it "is"' '[$a]'
### -e exit codes for null and false
echo '{"ok":false}' | jq -e .ok; echo "code $?"
echo '{"ok":true}' | jq -e .ok > /dev/null && echo healthy
### invalid JSON
# jq 1.6 ends with 4, later ones with 5
echo '{"a":' | jq . 2> /dev/null; echo "code $?" | tr 4 5
### an invalid filter
echo '{}' | jq '.a[' 2> /dev/null; echo "code $?"
### a changed value
echo '{"a":1,"b":{"c":2}}' | jq -c '.b.c = 5 | .a += 1 | del(.none) | .d = "new"'
### base64-encoded keys and values
cat <<X | jq -r '.kvs[] | (.key | @base64d) + " " + (.value | @base64d)'
{"kvs":[{"key":"a2V5MQ==","value":"dmFsMQ=="},{"key":"a2V5Mg==","value":"dmFsMg=="}]}
X
### entries
echo '{"a":1,"b":2}' | jq -r 'to_entries[] | "\(.key): \(.value)"'
echo '{"a":1,"b":2}' | jq -c 'with_entries(.value += 1)'
### sorted, grouped, unique
echo '[3,1,2,1]' | jq -c 'sort, unique, min, max, reverse'
echo '[{"h":"a","n":1},{"h":"b","n":2},{"h":"a","n":3}]' | jq -c 'group_by(.h) | map({h: .[0].h, n: map(.n) | add})'
### if and test
echo '[{"n":"pod-1","up":true},{"n":"job-2","up":false}]' | jq -r '.[] | select(.n | test("^pod")) | if .up then "up" else "down" end'
### a loop over compact lines
echo '[{"n":"a b","s":1},{"n":"c","s":2}]' | jq -c '.[]' | while read -r one; do
  echo "$(jq -r .n <<< "$one") has $(jq .s <<< "$one")"
done
### a loop over tabs
echo '[{"n":"a b","s":1},{"n":"c","s":2}]' | jq -r '.[] | "\(.n)\t\(.s)"' | while IFS=$'\t' read -r n s; do echo "$s: $n"; done
### lines become a list
printf 'a\nb\n' | jq -R . | jq -sc .
printf 'a\nb\n' | jq -Rnc '[inputs]'
### paths and recursion
echo '{"a":{"b":[{"id":1},{"id":2}]}}' | jq -c '[.. | .id? // empty]'
echo '{"a":{"b":1}}' | jq -c 'paths'
### string slicing, splitting and replacement
echo '"http://m1:2379"' | jq -r 'split("://")[1], .[0:4], ltrimstr("http://"), sub(":[0-9]+$"; ""), ascii_upcase'
### types and numbers
echo '[1,"a",null,true,[],{}]' | jq -c 'map(type)'
echo '"42"' | jq 'tonumber + 1'
echo '42' | jq -c 'tostring, . / 5, floor, (. % 5)'
### without jq, by grep and cut
echo '{"header":{"revision":4711}}' | grep -o '"revision":[0-9]*' | cut -d: -f2
### without jq, by sed
echo '{"name":"m1","health":"true"}' | sed -n 's/.*"health":"\([^"]*\)".*/\1/p'
### healthy members counted
cat <<X | jq '[.[] | select(.health)] | length'
[{"endpoint":"m1","health":true},{"endpoint":"m2","health":false},{"endpoint":"m3","health":true}]
X
### reduce, range and any
jq -n 'reduce range(5) as $i (0; . + $i)'
echo '[1,2]' | jq 'any(. > 1), all(. > 1)'
### json in a shell variable
json='{"a":{"b":"c d"}}'
v=$(jq -r '.a.b' <<< "$json"); echo "$v"
### a merge of two files
echo '{"a":1,"b":{"x":1}}' > one; echo '{"b":{"y":2}}' > two
jq -sc '.[0] * .[1]' one two
### a missing file
jq . none; echo "code $?"
### a type error
# jq 1.8 writes the key in brackets
echo '"text"' | jq '.a' 2> said; echo "code $?"; tr -d '()' < said; rm said
echo '"text"' | jq '.a?'; echo "code $?"
### an assignment creates missing paths
jq -nc '{} | .spec.containers[0].command += ["--quota-backend-bytes=1"]'
### a filter, a module and values from files
echo '.a' > filter; echo '{"a":" x "}' > j; echo 'def next: . + 1;' > m.jq
jq -r -f filter j; jq -n -L . 'include "m"; 1 | next'
jq -nc --slurpfile a j --rawfile b filter '[$a, $b, input_filename]'
jq -r 'input_filename' j j
### process substitution and stdin as files
jq -c . <(echo 1) /dev/stdin <<< 2
### the environment and further arguments
NAME=m1 jq -nr 'env.NAME, $ENV.NAME'
jq -nc '$ARGS.positional' --args a 'b c'
jq -n --arg long "$(seq 20000)" '$long | length'
### raw and ASCII output
jq -nj '" a", "\n\n"'; jq -nr '"é😀"'; jq -na '"é"'; jq -n --tab '{a: [1]}'; jq -nr '["a b", "it'\''s"] | @sh'
### times
jq -nr '1700000000 | todate, strftime("%F %T"), (localtime | mktime)'
jq -n '"2026-01-02T03:04:05Z" | fromdate'
### halt_error and error
jq -n '"too old\n" | halt_error(3)'; echo "code $?"
jq -n 'error("no leader")' 2> /dev/null; echo "code $?"
### infinite filters
jq -n 'repeat(1)' | head -2
timeout 0.3 jq -n 'last(range(1e12))'; echo "code $?"
jq -n '"and on"'
### large output through two jq processes
jq -n 'range(30000)' | jq -s add
### a database's size in a table
cat <<X | jq -r '.[] | [.Endpoint, (.Status.dbSize / 1048576 * 10 | round / 10), (100 * .Status.dbSizeInUse / .Status.dbSize | floor)] | @tsv'
[{"Endpoint":"m1:2379","Status":{"dbSize":2147483648,"dbSizeInUse":120000000}}]
X
