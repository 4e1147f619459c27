# title: Work in reverse order on other members, with a transaction, JSON output and the HTTP gateway
curl -s {{m2.client}}/v3/kv/deleterange -d "{\"key\": \"$(printf %s {{gone}} | base64)\"}"
created=$(etcdctl get /notes/today -w json | jq '.kvs[0].create_revision')
etcdctl get /notes/today --rev=$created -w json | jq -r '.kvs[0].value' | base64 -d > answer.txt
printf '\nput {{key}} {{value}}\n\n\n' | etcdctl --endpoints={{m3.client}} txn
