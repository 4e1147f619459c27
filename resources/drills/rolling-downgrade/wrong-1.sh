# title: A downgrade is an upgrade in the other direction
# fails: version because /m3 does not respond/
# fails: healthy because /fail on m3/
# costs: The old program does not start on what the new one has written. Whoever takes that for a broken member deletes its data folder, and whoever goes on to the next host has lost the quorum.
ssh m3 'systemctl stop etcd && cp /opt/etcd-v{{old}}/etcd /usr/local/bin/etcd && systemctl start --no-block etcd'
sleep 8
ssh m3 'journalctl -u etcd -n 5'
etcdctl endpoint health --cluster
