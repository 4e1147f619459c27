# title: A single control plane does not need leader election
# fails: scheduler because /nothing renews its Lease/
# fails: controller-manager because /nothing renews its Lease/
# costs: The restarts stop, but the cause remains. When the other control-plane nodes join, several schedulers and controller managers act at once.
sed -i 's/--leader-elect=true/--leader-elect=false/' /etc/kubernetes/manifests/kube-{scheduler,controller-manager}.yaml
for component in kube-scheduler kube-controller-manager; do
  until pgrep -f "$component .*--leader-elect=fals[e]"; do sleep 1; done
  until kubectl -n kube-system get lease $component -o json |
    jq -e '.spec | now - (.renewTime[:19] + "Z" | fromdate) > .leaseDurationSeconds + 1'; do sleep 1; done
done
