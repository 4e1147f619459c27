# title: Deleting keys makes the database smaller
# fails: keys because /missing .10 of 10 keys/
# fails: small because /should be below 5MB/
# costs: A deletion is one more revision: the file stays as big, and now the data are gone too.
etcdctl del --prefix /{{topic}}/
etcdctl alarm disarm
sleep 2
