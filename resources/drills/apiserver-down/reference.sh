{{if cause: port}}
# kubectl cannot help while the API server is down, so ask the container runtime. The API server has a container, which runs for 20 seconds at a time: the manifest and the image are fine.
{{end if}}
{{if cause: flag, file}}
# kubectl cannot help while the API server is down, so ask the container runtime. The API server's container is `Exited`: the kubelet could start it, so the process itself failed.
{{end if}}
{{if cause: image, yaml}}
# kubectl cannot help while the API server is down, so ask the container runtime. It lists no new container for the API server, so the kubelet did not get as far as starting one.
{{end if}}
crictl ps -a
{{if cause: port}}
# A few seconds after its start, the newest container logs failed connections to `127.0.0.1:2380`, where the API server expects etcd.
crictl logs $(crictl ps -a --name kube-apiserver -q | head -1) 2>&1 | grep -i 'failed to connect'
# Compare the two manifests. etcd serves clients on port 2379, and 2380 is its port for peers.
grep -e --etcd-servers -e --listen-client-urls -e --listen-peer-urls /etc/kubernetes/manifests/*.yaml
# Point `--etcd-servers` at the client port.
sed -i '/--etcd-servers/s/:2380/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml
{{end if}}
{{if cause: flag}}
# The log of the newest container ends with the reason: `unknown flag: --authorization-modes`.
crictl logs --tail 5 $(crictl ps -a --name kube-apiserver -q | head -1)
# Correct the flag's name. Deleting the line would start the API server too, but it would then authorize every request.
sed -i 's/--authorization-modes/--authorization-mode/' /etc/kubernetes/manifests/kube-apiserver.yaml
{{end if}}
{{if cause: file}}
# The log of the newest container ends with the reason: `/etc/kubernetes/pki/ca.pem` does not exist.
crictl logs --tail 5 $(crictl ps -a --name kube-apiserver -q | head -1)
# Look for the file that was meant. The cluster's CA certificate is `ca.crt`.
ls /etc/kubernetes/pki
# Correct the path in `--client-ca-file`. Without that flag, the API server would accept no client certificate.
sed -i '/--client-ca-file/s/ca.pem/ca.crt/' /etc/kubernetes/manifests/kube-apiserver.yaml
{{end if}}
{{if cause: image}}
# Without a container, the reason is in the kubelet's journal. Between its failed calls to the API server, it reports that it cannot pull the image `registry.k8s.io/kube-api-server`.
journalctl -u kubelet | grep -v 'connection refused' | tail -n 5
# The images on the node show the right name, `kube-apiserver`.
crictl images
# Correct the image's name, and keep its tag.
sed -i 's/kube-api-server:/kube-apiserver:/' /etc/kubernetes/manifests/kube-apiserver.yaml
{{end if}}
{{if cause: yaml}}
# Without a container, the reason is in the kubelet's journal. Between its failed calls to the API server, it reports that it cannot parse `kube-apiserver.yaml`, and the error has a line number.
journalctl -u kubelet | grep -v 'connection refused' | tail -n 5
# Check the indentation there. `hostNetwork` is the only line that is indented by one space.
grep -n -B2 -A2 '^ [^ ]' /etc/kubernetes/manifests/kube-apiserver.yaml
# Indent it by two spaces, like the other fields of `spec`.
sed -i 's/^ hostNetwork/  hostNetwork/' /etc/kubernetes/manifests/kube-apiserver.yaml
{{end if}}
# The kubelet notices the changed manifest and starts the pod, so there is nothing to restart. Wait until `/readyz` returns `ok`.
until kubectl get --raw /readyz --request-timeout 3s; do sleep 1; done
