etcdctl put price 10
