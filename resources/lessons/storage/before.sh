# The batch interval is one hour, in nanoseconds, so that the database visibly lags behind the WAL.
cat >> /etc/etcd/etcd.conf.yml <<'END'
backend-batch-interval: 3600000000000
snapshot-count: 20
quota-backend-bytes: 4000000
END
