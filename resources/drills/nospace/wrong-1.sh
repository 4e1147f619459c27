# title: Disarming the alarm solves the problem
# fails: alarm because /NOSPACE/
# fails: small because /should be below 5MB/
# costs: The database is still full, so the next write raises the alarm again, and clients see a second outage.
etcdctl alarm disarm
until etcdctl alarm list | grep -q NOSPACE; do sleep 0.5; done
