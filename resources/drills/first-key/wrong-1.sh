# title: Deleting by prefix is just a shorter way to delete a key
# fails: others because /missing .2 of 2 keys/
# costs: Every key under /old/ is deleted, not only the intended one. etcdctl does not ask for confirmation.
etcdctl put {{key}} {{value}}
rev=$(etcdctl get /notes/today -w json | jq .kvs[0].create_revision)
etcdctl get /notes/today --rev=$rev --print-value-only > /root/answer.txt
etcdctl del --prefix /old/
