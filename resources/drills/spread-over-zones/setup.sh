drill retry etcdctl put /app/name {{word}} > /dev/null
drill lead m2
drill writes 10
