# title: A downgrade is an upgrade in the other direction
# fails: version because /m3 does not respond/
# fails: healthy because /fail on m3/
# costs: The old binary does not start on data that the new one has written. If you mistake that for corruption, you delete the member's data directory. If you continue with the next host, the cluster loses quorum.
ssh m3 'systemctl stop etcd && cp /opt/etcd-v{{old}}/etcd /usr/local/bin/etcd && systemctl start --no-block etcd'
sleep 8
ssh m3 'journalctl -u etcd -n 5'
etcdctl endpoint health --cluster
