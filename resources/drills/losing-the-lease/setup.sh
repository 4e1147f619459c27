{{if cause: timing}}
fault slow-disk m1 300 > /dev/null
for component in kube-scheduler kube-controller-manager; do
  sed -i 's/^    - --leader-elect=true/&\n    - --leader-elect-lease-duration=1s\n    - --leader-elect-renew-deadline=200ms\n    - --leader-elect-retry-period=100ms/' /etc/kubernetes/manifests/$component.yaml
done
{{end if}}
{{if cause: stall}}
mkdir -p /mnt/archive
if pkill -STOP -x etcd 2> /dev/null; then
  pkill -CONT -x etcd
  pause='pkill -STOP -x etcd'
  resume='pkill -CONT -x etcd'
else
  # On Windows, the lab cannot pause a process. The job stops etcd's pod instead.
  pause='mv /etc/kubernetes/manifests/etcd.yaml /root/; while pgrep -x etcd > /dev/null; do sleep 1; done'
  resume='mv /root/etcd.yaml /etc/kubernetes/manifests/; until curl -sf http://127.0.0.1:2381/readyz > /dev/null; do sleep 1; done'
fi
cat > /usr/local/sbin/{{job}} <<SCRIPT
#!/bin/bash
# Copies etcd's data to the archive. etcd is paused meanwhile, so that the files are consistent.
trap '$resume' EXIT
$pause
cp /var/lib/etcd/member/snap/db /mnt/archive/etcd.db
# In the lab, this stands for the time that a large copy takes.
sleep 20
SCRIPT
chmod +x /usr/local/sbin/{{job}}
for component in kube-scheduler kube-controller-manager; do
  until kubectl -n kube-system get lease $component -o jsonpath='{.spec.holderIdentity}' | grep -q .; do sleep 0.3; done
done
echo '* * * * * root flock -n /run/{{job}}.lock /usr/local/sbin/{{job}}' > /etc/cron.d/{{job}}
flock /run/{{job}}.lock /usr/local/sbin/{{job}}
{{end if}}
for component in kube-scheduler kube-controller-manager; do
  until for id in $(crictl ps -a --name $component -q); do crictl logs $id 2>&1 || true; done | grep -qi 'leaderelection lost'; do sleep 0.5; done
done
