drill retry etcdctl put /shop/order {{order}} > /dev/null
drill mark order
drill writes 5
