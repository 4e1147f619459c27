drill retry etcdctl put /notes/today {{old}} > /dev/null
drill retry etcdctl put /notes/today later > /dev/null
drill retry etcdctl put {{gone}}-new 1 > /dev/null
drill retry etcdctl put /old/other 1 > /dev/null
drill mark kept /
drill retry etcdctl put {{gone}} 1 > /dev/null
