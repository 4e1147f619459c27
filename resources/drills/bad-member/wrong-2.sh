# title: etcd on m2 has to be restarted to see the new member
# fails: quorum because /quorum is lost/
# danger: quorum-lost
# costs: While m2 is down, only one of three members is running, so all writes fail. If m2 did not come back, you could not change the membership either.
ssh m2 systemctl stop etcd
sleep 4
ssh m2 systemctl start etcd
