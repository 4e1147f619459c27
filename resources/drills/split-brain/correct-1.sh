# title: Write the proof first, and read both values through the HTTP gateway
etcdctl --endpoints={{{{victim}}.client}} --command-timeout=1s put /proof {{proof}}
etcdctl put /proof {{proof}}
key=$(printf /team/motto | base64)
curl -s {{m1.client}}/v3/kv/range -d "{\"key\": \"$key\"}" | jq -r '.kvs[0].value' | base64 -d > true.txt
curl -s {{{{victim}}.client}}/v3/kv/range -d "{\"key\": \"$key\", \"serializable\": true}" | jq -r '.kvs[0].value' | base64 -d > stale.txt
fault heal
until etcdctl endpoint health --cluster; do sleep 0.5; done
