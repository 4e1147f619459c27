# title: Disarming the alarm solves the problem
# fails: alarm because /NOSPACE/
# fails: small because /should be below 5MB/
# costs: The database is as full as before, so the next write raises the alarm again. The cluster went from writable to read-only once more, in front of everybody.
etcdctl alarm disarm
until etcdctl alarm list | grep -q NOSPACE; do sleep 0.5; done
