# title: An etcd that runs in the background of a shell is installed
# fails: service because /no unit etcd/
# fails: folder because /does not exist/
# costs: etcd runs as a background job of a shell, with its data in default.etcd in that shell's working directory. After the next reboot, it does not start.
tar -xzf /opt/etcd-v3.7.4-linux-amd64.tar.gz -C /opt
cp /opt/etcd-v3.7.4-linux-amd64/* /usr/local/bin/
etcd --listen-client-urls {{m1.client}} --advertise-client-urls {{m1.client}} --listen-peer-urls {{m1.peer}} > /dev/null 2>&1 &
until etcdctl endpoint health; do sleep 0.5; done
etcdctl put /{{key}} installed
