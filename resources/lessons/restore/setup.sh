etcdctl put /config/shop open
for n in 1 2 3; do etcdctl put /orders/$n paid; done
etcdctl put /users/mallory admin
