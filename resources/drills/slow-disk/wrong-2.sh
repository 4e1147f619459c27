# title: Stopping the slow member is fine as long as it stays in the member list
# fails: members because /fail on {{victim}}/
# costs: Until the new disk arrives, the cluster cannot tolerate another failure. As a follower, the slow member would not delay writes.
echo {{victim}} > /root/answer.txt
ssh {{victim}} systemctl stop etcd
until etcdctl endpoint health; do sleep 0.5; done
