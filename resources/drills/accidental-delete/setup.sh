for n in $(seq {{count}}); do drill retry etcdctl put /config/{{team}}/$n value-$n-{{seed}} > /dev/null; done
drill mark complete /config/{{team}}/
drill retry etcdctl put /config/other/1 kept > /dev/null
drill writes 5
drill retry etcdctl snapshot save /root/nightly.db > /dev/null
drill writes 5
drill retry etcdctl put /config/other/1 newer > /dev/null
drill retry etcdctl del --prefix /config/{{team}}/ > /dev/null
drill writes 5
rev=$(drill retry etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
drill retry etcdctl compact $rev > /dev/null
drill mark deleted /config/other/
