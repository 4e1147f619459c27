# `put` creates the key or replaces its value. `OK` means that a majority of the members has stored the write.
etcdctl put {{key}} {{value}}
# The JSON output includes the key's metadata. `create_revision` is the revision at which it got its first value.
rev=$(etcdctl get /notes/today -w json | jq .kvs[0].create_revision)
# `--rev` reads the key as it was at that revision, and changes nothing. `--print-value-only` keeps the key's name out of the file.
etcdctl get /notes/today --rev=$rev --print-value-only > /root/answer.txt
# The output is the number of deleted keys, which must be 1. With `--prefix`, this would delete `{{gone}}-new` too.
etcdctl del {{gone}}
