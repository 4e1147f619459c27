# title: adapt the host to the changes instead of undoing them (failSwapOn: false, a copy, a link, a dependency), then reboot
case {{cause}} in
  swap) ssh m2 'echo "failSwapOn: false" >> /var/lib/kubelet/config.yaml' ;;
  runtime) ssh m2 'mkdir -p /etc/systemd/system/kubelet.service.d; printf "[Unit]\nWants=containerd.service\nAfter=containerd.service\n" > /etc/systemd/system/kubelet.service.d/20-runtime.conf' ;;
  authority) ssh m2 cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/cluster-ca.crt ;;
  unit) ssh m2 ln -s /usr/bin/kubelet /usr/local/bin/kubelet ;;
esac
ssh m2 reboot
until ssh m2 curl -sf localhost:10248/healthz 2> /dev/null; do sleep 0.5; done
kubectl wait --for=condition=Ready node/m2 --timeout=120s
