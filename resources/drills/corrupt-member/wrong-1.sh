# title: A corrupt member catches up when it is restarted
# fails: same-data because /the same hash/
# fails: replaced because /remove that member/
# costs: A restarted member receives only the Raft log entries that it lacks. This one lacks none, so it keeps returning the wrong amount.
echo {{victim}} > /root/answer.txt
ssh {{victim}} systemctl restart etcd
etcdctl --endpoints={{{{victim}}.client}} defrag
