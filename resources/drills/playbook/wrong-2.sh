# title: Typing the deleted keys in again is as good as a restore
# fails: restored because /written again/
# fails: stopped because /still runs on its original data/
# costs: It works for three keys whose values you remember. Your backup and your restore procedure remain untested.
./etcdctl set key1 {{value}}
etcdctl snapshot save snapshot.db
/root/mistake.sh
service kube-apiserver stop
for kind in pods services configmaps; do etcdctl put /registry/shop/$kind {{value}}; done
service kube-apiserver start
