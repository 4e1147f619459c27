# title: A corrupt member catches up when it is restarted
# fails: same-data because /the same hash/
# fails: replaced because /remove that member/
# costs: A member that comes back asks for the log entries that it misses. It misses none, so it goes on answering with the wrong amount.
echo {{victim}} > /root/answer.txt
ssh {{victim}} systemctl restart etcd
etcdctl --endpoints={{{{victim}}.client}} defrag
