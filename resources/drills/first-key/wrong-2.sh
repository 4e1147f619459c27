# title: A key that gets its value back is unchanged
# fails: untouched because /written again/
# costs: Every put creates a revision, and every watcher of the key saw the old value come back.
etcdctl put {{key}} {{value}}
etcdctl put /notes/today {{old}}
etcdctl get /notes/today --print-value-only > /root/answer.txt
etcdctl put /notes/today later
etcdctl del {{gone}}
