yes report | head -c 200000 > /root/report.txt
# Setting the storage version commits the database. It must not happen after the learner's first write.
until etcdctl endpoint status -w fields | grep -q 'StorageVersion.*"3'; do sleep 0.2; done
