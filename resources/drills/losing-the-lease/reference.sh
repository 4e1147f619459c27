# Both components have exited, at about the same time. `crictl` works even when the API does not respond.
crictl ps -a
# The scheduler did not crash. It could not renew its Lease in time, and exited on purpose.
crictl logs --tail 5 $(crictl ps -a --name kube-scheduler --state exited -q | head -1)
{{if cause: timing}}
# Both manifests allow a renewal only 200 ms, instead of the default of 10 seconds.
grep leader-elect /etc/kubernetes/manifests/*
# A renewal is a write to etcd, which waits for an fsync. On this disk, that takes about 300 ms.
fio --rw=write --ioengine=sync --fdatasync=1 --size=23000 --bs=2300 --name=test
# The disk cannot be changed, and the default timing tolerates it. Remove the three timing flags, but keep `--leader-elect=true`. The kubelet restarts both pods.
sed -i '/--leader-elect-/d' /etc/kubernetes/manifests/kube-{scheduler,controller-manager}.yaml
{{end if}}
{{if cause: stall}}
# The manifests have the default timing, so the renewals must have stalled for more than 10 seconds.
grep leader-elect /etc/kubernetes/manifests/*
# The restarts come at regular times, so look for a scheduled job. `{{job}}` runs every minute.
grep -r . /etc/cron.d
# The job pauses etcd while it copies the database.
cat /usr/local/sbin/{{job}}
# etcd can save a consistent snapshot while it serves requests. Replace the script, so that the backups continue.
cat > /tmp/{{job}} <<'SCRIPT'
#!/bin/bash
cd /etc/kubernetes/pki/etcd
etcdctl --endpoints https://127.0.0.1:2379 --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key snapshot save /mnt/archive/etcd.db
SCRIPT
chmod +x /tmp/{{job}} && mv /tmp/{{job}} /usr/local/sbin/
# Test the new script. The lock makes it wait for a copy that is still running.
flock /run/{{job}}.lock /usr/local/sbin/{{job}}
{{end if}}
# Wait until each component has held its Lease for a minute. `acquireTime` changes whenever there is a new leader.
for lease in kube-scheduler kube-controller-manager; do
  until kubectl -n kube-system get lease $lease -o json |
    jq -e '.spec | [.renewTime, .acquireTime] | map(.[:19] + "Z" | fromdate) | .[0] - .[1] >= 60' > /dev/null; do sleep 3; done
done
