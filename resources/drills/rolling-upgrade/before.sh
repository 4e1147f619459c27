for host in m1 m2 m3; do
  ssh $host 'mkdir -p /opt/etcd-v{{new}} /opt/etcd-v{{old}}
  for version in {{old}} {{new}}; do
    printf "#!/bin/sh\n# etcd %s: a wrapper that makes the built-in etcd act as this version\nQUORUM_LAB_ETCD_VERSION=%s /usr/bin/etcd \"\$@\"\n" $version $version > /opt/etcd-v$version/etcd
    chmod +x /opt/etcd-v$version/etcd
  done
  cp /opt/etcd-v{{old}}/etcd /usr/local/bin/etcd'
done
