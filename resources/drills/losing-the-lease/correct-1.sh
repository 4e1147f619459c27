# title: choose longer timings than the defaults, and turn off the job that pauses etcd
rm -f /etc/cron.d/{{job}}
while pgrep -f sbin/{{job}}; do sleep 1; done
for component in kube-scheduler kube-controller-manager; do
  sed -i -e '/--leader-elect-/d' -e 's/^    - --leader-elect=true/&\n    - --leader-elect-lease-duration=30s\n    - --leader-elect-renew-deadline=20s/' /etc/kubernetes/manifests/$component.yaml
  until kubectl -n kube-system get lease $component -o yaml | grep -q 'leaseDurationSeconds: 30'; do sleep 1; done
done
for lease in kube-scheduler kube-controller-manager; do
  until kubectl -n kube-system get lease $lease -o json |
    jq -e '.spec | [.renewTime, .acquireTime] | map(.[:19] + "Z" | fromdate) | .[0] - .[1] >= 60' > /dev/null; do sleep 3; done
done
