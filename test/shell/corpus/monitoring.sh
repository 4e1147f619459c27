### a plugin with thresholds
#!/bin/bash
OK=0 WARNING=1 CRITICAL=2 UNKNOWN=3
check() {
  local value=$1 warn=$2 crit=$3
  if ! [[ $value =~ ^[0-9]+$ ]]; then echo "UNKNOWN - no number: $value"; return $UNKNOWN; fi
  if ((value >= crit)); then
    echo "CRITICAL - $value% used | used=$value%;$warn;$crit"
    return $CRITICAL
  elif ((value >= warn)); then
    echo "WARNING - $value% used | used=$value%;$warn;$crit"
    return $WARNING
  fi
  echo "OK - $value% used | used=$value%;$warn;$crit"
  return $OK
}
for v in 10 85 99 x; do check "$v" 80 95; echo "code $?"; done
### endpoint health in json
#!/bin/bash
health=$(cat <<X
[{"endpoint":"https://m1:2379","health":true,"took":"2.1ms"},
 {"endpoint":"https://m2:2379","health":false,"took":"5s","error":"context deadline exceeded"},
 {"endpoint":"https://m3:2379","health":true,"took":"3ms"}]
X
)
total=$(jq length <<< "$health")
up=$(jq '[.[] | select(.health == true)] | length' <<< "$health")
quorum=$((total / 2 + 1))
echo "$up of $total members are healthy"
jq -r '.[] | select(.health == false) | "\(.endpoint): \(.error)"' <<< "$health"
if [ "$up" -lt "$quorum" ]; then exit 2; elif [ "$up" -lt "$total" ]; then exit 1; fi
### metrics in Prometheus format
cat > metrics <<X
# HELP etcd_server_has_leader Whether or not a leader exists.
# TYPE etcd_server_has_leader gauge
etcd_server_has_leader 1
etcd_server_leader_changes_seen_total 3
etcd_mvcc_db_total_size_in_bytes 2.5165824e+07
grpc_server_handled_total{grpc_code="OK",grpc_method="Put"} 40
grpc_server_handled_total{grpc_code="Unavailable",grpc_method="Put"} 2
X
value() { awk -v n="$1" '$1 == n {printf "%d\n", $2}' metrics; }
[ "$(value etcd_server_has_leader)" -eq 1 ] && echo "has a leader"
echo "$(($(value etcd_mvcc_db_total_size_in_bytes) / 1024 / 1024)) MiB"
awk -F'[ {]' '/^grpc_server_handled/ {s += $NF} END {print s " calls"}' metrics
grep -c '^[^#]' metrics
### a textfile for the node exporter
#!/bin/bash
out=backup.prom
tmp=$(mktemp ./backup.XXXXXX)
size=2048 ok=1
{
  echo '# HELP etcd_backup_size_bytes Size of the last backup.'
  echo '# TYPE etcd_backup_size_bytes gauge'
  echo "etcd_backup_size_bytes $size"
  printf 'etcd_backup_success{host="%s"} %d\n' m1 "$ok"
} > "$tmp"
chmod 644 "$tmp"
mv "$tmp" "$out"
cat "$out"
### the age of the last backup
mkdir b; touch -d '2 hours ago' b/new.db; touch -d '3 days ago' b/old.db
last=$(find b -name '*.db' -printf '%T@ %f\n' | sort -nr | head -n 1)
age=$(($(date +%s) - ${last%%.*}))
if ((age > 86400)); then echo "CRITICAL: last backup ${age}s ago"; exit 2; fi
echo "OK: ${last#* } is $((age / 3600)) hours old"
### a log searched for errors by level
cat > etcd.log <<X
{"level":"info","ts":"2026-01-02T03:04:05Z","msg":"ready to serve"}
{"level":"warn","ts":"2026-01-02T03:04:06Z","msg":"apply request took too long","took":"201ms"}
{"level":"warn","ts":"2026-01-02T03:04:07Z","msg":"apply request took too long","took":"350ms"}
{"level":"error","ts":"2026-01-02T03:05:00Z","msg":"lost the connection"}
X
grep -o '"level":"[a-z]*"' etcd.log | cut -d'"' -f4 | sort | uniq -c | sort -rn
jq -r 'select(.level == "error") | .ts + " " + .msg' etcd.log
jq -r 'select(.took) | .took' etcd.log | tr -d ms | sort -n | tail -n 1
### the table of endpoint status read in a loop
#!/bin/bash
cat > table <<'X'
+----------------+------------------+---------+---------+-----------+-----------+
|    ENDPOINT    |        ID        | VERSION | DB SIZE | IS LEADER | RAFT TERM |
+----------------+------------------+---------+---------+-----------+-----------+
| 127.0.0.1:2379 | 8e9e05c52164694d |  3.5.12 |  2.1 GB |     false |         7 |
| 127.0.0.2:2379 | 91bc3c398fb3c146 |  3.5.12 |  2.1 GB |      true |         7 |
+----------------+------------------+---------+---------+-----------+-----------+
X
leaders=0
while IFS='|' read -r _ endpoint id version size leader term _; do
  endpoint=${endpoint// /}
  [[ $endpoint == *:* ]] || continue
  if [[ ${leader// /} == true ]]; then
    leaders=$((leaders + 1))
    echo "$endpoint leads term ${term// /}"
  fi
  echo "$endpoint has$size"
done < table
exit $((leaders == 1 ? 0 : 2))
### alarms by mail text
#!/bin/bash
alarms="memberID:10276657743932975437 alarm:NOSPACE"
if [ -n "$alarms" ]; then
  {
    echo "To: ops@example.com"
    echo "Subject: [etcd] alarm on $(echo "$alarms" | wc -l) member(s)"
    echo
    while IFS=' ' read -r member alarm; do
      printf 'member %x: %s\n' "${member#*:}" "${alarm#*:}"
    done <<< "$alarms"
  } > mail.txt
fi
cat mail.txt
### a wait with a time limit
#!/bin/bash
wait_for() {
  local what=$1 limit=$2 waited=0
  while ! [ -e "$what" ]; do
    if ((waited >= limit)); then echo "timeout after $waited steps"; return 1; fi
    sleep 0.02
    ((waited++))
  done
  echo "$what is there"
}
(sleep 0.05; touch up) &
wait_for up 100
wait_for down 2
echo "code $?"
wait
### disks over their limit
#!/bin/sh
limit=80
cat <<X |
Filesystem      Size  Used Avail Use% Mounted on
/dev/sda1        50G   20G   30G  40% /
/dev/sdb1       100G   91G    9G  91% /var/lib/etcd
tmpfs           3.9G     0  3.9G   0% /dev/shm
X
tail -n +2 | grep -v tmpfs | while read -r fs size used avail pct mount; do
  if [ "${pct%\%}" -gt "$limit" ]; then
    echo "ALERT: $mount is ${pct} full, $avail left of $size"
  fi
done
### the mean and the slowest of latencies
#!/bin/bash
took=(12 7 31 9 15 22 8 11 10 25)
sum=0
for t in "${took[@]}"; do ((sum += t)); done
sorted=($(printf '%s\n' "${took[@]}" | sort -n))
n=${#sorted[@]}
printf 'mean %s ms\n' "$(awk -v s="$sum" -v n="$n" 'BEGIN {printf "%.1f", s / n}')"
echo "median $(((sorted[n / 2 - 1] + sorted[n / 2]) / 2)) ms"
echo "p90 ${sorted[$((n * 90 / 100 - 1))]} ms, max ${sorted[-1]} ms"
### states that changed since the last run
#!/bin/bash
state=./state
check() {
  local now=$1 before
  before=$(cat "$state" 2> /dev/null || echo unknown)
  if [[ $now != "$before" ]]; then echo "changed: $before -> $now"; else echo "still $now"; fi
  echo "$now" > "$state"
}
for s in up up down up; do check "$s"; done
### revisions that differ between members
#!/bin/bash
declare -A revision=([m1]=1204 [m2]=1204 [m3]=1100)
max=0
for r in "${revision[@]}"; do if ((r > max)); then max=$r; fi; done
for m in $(echo "${!revision[@]}" | tr ' ' '\n' | sort); do
  lag=$((max - revision[$m]))
  ((lag > 50)) && state=LAGS || state=ok
  printf '%s\t%5d\t%s\n' "$m" "$lag" "$state"
done
### a report in html
rows=$'m1,up\nm2,down'
{
  echo '<table>'
  while IFS=, read -r name state; do
    [ "$state" = up ] && color=green || color=red
    printf '  <tr><td>%s</td><td style="color:%s">%s</td></tr>\n' "$name" "$color" "$state"
  done <<< "$rows"
  echo '</table>'
} | tee report.html
### a process table parsed
cat <<X | awk '$11 ~ /etcd$/ {printf "%s cpu=%s mem=%s\n", $2, $3, $4}'
USER PID %CPU %MEM VSZ RSS TTY STAT START TIME COMMAND
root 812 3.5 2.0 11000 8000 ? Ssl 10:00 1:02 /usr/bin/etcd --name m1
root 900 0.0 0.1 1000 800 ? S 10:00 0:00 /bin/sh
X
### free memory in percent
cat <<X > meminfo
MemTotal:        8000000 kB
MemFree:         1000000 kB
MemAvailable:    2000000 kB
X
total=$(awk '/^MemTotal/ {print $2}' meminfo)
avail=$(awk '/^MemAvailable/ {print $2}' meminfo)
echo "$((100 * avail / total))% available"
### the port of a URL
for u in http://m1:2379 https://10.0.0.1:2380/health http://m2/; do
  rest=${u#*://}; hostport=${rest%%/*}
  case $hostport in *:*) port=${hostport##*:} ;; *) port=80 ;; esac
  echo "${hostport%%:*} $port"
done
### classifying HTTP status codes
for code in 200 404 503 000; do
  case $code in
    2??) echo "$code fine" ;;
    4??) echo "$code client" ;;
    5??) echo "$code server" ;;
    *) echo "$code no answer" ;;
  esac
done
