### variables are expanded
name=m1
cat <<X
name: $name
url: http://${name}:2379
sum: $((1 + 2)) $(echo sub) \$name
X
### a quoted delimiter prevents expansion
name=m1
cat <<'EOF'
$name `date` \n $(none)
EOF
### <<- strips leading tabs
if true; then
	cat <<-END
		indented
		  by tabs
	END
fi
### a file is written
cat > etcd.service <<'UNIT'
[Unit]
Description=etcd

[Service]
ExecStart=/usr/local/bin/etcd \
  --name m1
UNIT
grep -c . etcd.service
sed -n 5,6p etcd.service
### a file is appended to
echo first > f
cat >> f <<X
second
third
X
cat f
### a here-document goes into a pipe
cat <<X | sort | tr a-z A-Z
pear
apple
X
### a redirection after the here-document
cat <<X > out 2>&1
text
X
cat out
### two here-documents on one line
cat <<A - <<B
from a
A
from b
B
### as input of a loop
while read -r host port; do echo "$host:$port"; done <<LIST
m1 2379
m2 2380
LIST
### inside a function
usage() {
  cat <<USAGE
usage: ${0##*/} [options]
  -h  this text
USAGE
}
usage
### a here-string
tr a-z A-Z <<< "hello world"
wc -c <<< ""
read -r a b <<< "one two three"; echo "$b"
### a here-string keeps lines and spaces
v=$'a  b\n  c'
cat <<< "$v"
### an empty here-document
cat <<X
X
echo "code $?"
### quotes inside are literal
x=1
cat <<X
"double" 'single' "$x" '$x'
X
### a backslash at the end of a line
cat <<X
one \
two
X
cat <<'X'
one \
two
X
### followed by another command
cat <<X && echo "and then"
text
X
### a default inside
cat <<X
${name:-no name} ${name:-"quoted"} ${name:+never}
X
### inside a command substitution
json=$(cat <<X
{"a": 1}
X
)
echo "$json"
### a script for another shell
bash -s one two <<'X'
echo "args $1 $2 of $#"
X
### tee writes a file with it
tee conf.yaml <<X > /dev/null
name: m1
data-dir: /var/lib/etcd
X
cat conf.yaml
### yaml with indents kept
cat <<X
apiVersion: v1
kind: Pod
spec:
  containers:
    - name: etcd
      args: ["--name", "m1"]
X
### a missing delimiter
cat <<X
text
### variables in an awk program
user=root
awk -v u="$user" '$1 == u { print $2 }' <<X
root 0
www 33
X
### input for a prompting program
bash -c 'read -r -p "sure? " a; echo "answer: $a"' <<X
yes
X
### inside a loop
for t in a b; do
cat <<X
select count(*) from $t;
X
done
### the delimiter must be alone on its line
cat <<X
 X
aX
X
### a delimiter of several words
cat <<'THE END'
text
THE END
### quotes in a default value are literal
cat > f <<EOF
name: ${N:-m1}
$(for i in 1 2; do echo "- $i"; done)
${X:+x: $X}
a\\b \n "q" 'r' \"s\" ${Y:-"d e"} ${Y:-'f'}
$((1+1)) ~
EOF
cat f; ssh_() { bash -s -- "$@"; }; ssh_ a <<'X'
echo "$1"
X
X=a; echo "${X:+--name='$X'}" ${X:+--name='$X'} "${Y:-'a b'}" "${X#'a'}" "${X/a/'b'}"
