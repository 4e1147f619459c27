mkdir -p /root/samples
drill retry etcdctl put /calendar/month {{good}} > /dev/null
drill retry etcdctl snapshot save /root/samples/{{good}}.db > /dev/null
drill retry etcdctl put /calendar/month {{bad}} > /dev/null
drill retry etcdctl snapshot save /root/samples/{{bad}}.db > /dev/null
drill damage m1 /root/samples/{{bad}}.db {{bad}}
