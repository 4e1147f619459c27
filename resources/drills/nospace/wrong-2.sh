# title: Deleting keys makes the database smaller
# fails: keys because /missing .10 of 10 keys/
# fails: small because /should be below 5MB/
# costs: A delete only adds another revision. The file is as large as before, and now the data is gone too.
etcdctl del --prefix /{{topic}}/
etcdctl alarm disarm
sleep 2
