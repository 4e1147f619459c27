for round in 1 2 3 4; do drill fill /bulk/ 10 100000; done
drill retry etcdctl del --prefix /bulk/ > /dev/null
rev=$(drill retry etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
drill retry etcdctl compact --physical $rev > /dev/null
drill lead {{leader}}
drill writes 5
