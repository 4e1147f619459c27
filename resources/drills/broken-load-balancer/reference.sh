{{if cause: mode}}
# Start with the client's error, which shows how far the request got. `server gave HTTP response to HTTPS client` means that something answers on the port, but without TLS.
{{end if}}
{{if cause: port, check}}
# Start with the client's error, which shows how far the request got. `EOF` means that haproxy accepts the connection and closes it, as it does when no backend server is up.
{{end if}}
{{if cause: keyword}}
# Start with the client's error, which shows how far the request got. A refused connection means that nothing listens on port 6443 of m4.
{{end if}}
kubectl get --raw /readyz
# `admin.conf` connects directly to the API server on m1. That works, so the fault is in the load balancer.
kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes
{{if cause: mode}}
# The `kubernetes` frontend and its backend have `mode http`, so haproxy tries to read the client's TLS handshake as an HTTP request.
ssh m4 tail -n 15 /etc/haproxy/haproxy.cfg
# With `mode tcp`, haproxy passes TLS through, which the API server needs to see client certificates.
ssh m4 "sed -i 's/^    mode http/    mode tcp/' /etc/haproxy/haproxy.cfg"
{{end if}}
{{if cause: port}}
# haproxy logs why it marked each server DOWN. `Layer4 connection problem` means that not even a TCP connection succeeds.
ssh m4 journalctl -u haproxy -n 10 --no-pager
# The `server` lines have port 6433, but the API servers listen on 6443.
ssh m4 tail -n 15 /etc/haproxy/haproxy.cfg
# Correct the port of all three servers.
ssh m4 "sed -i 's/:6433/:6443/' /etc/haproxy/haproxy.cfg"
{{end if}}
{{if cause: check}}
# haproxy logs why it marked each server DOWN. `Layer7 wrong status` means that TCP and TLS work, and that the API server rejects the health check's request, here with 403.
ssh m4 journalctl -u haproxy -n 10 --no-pager
# `option httpchk` requests `/ready`, but the API server's endpoint is `/readyz`.
ssh m4 tail -n 15 /etc/haproxy/haproxy.cfg
# Correct the path. Without the check, haproxy would keep sending requests to an API server that is not ready.
ssh m4 "sed -i 's#GET /ready#GET /readyz#' /etc/haproxy/haproxy.cfg"
{{end if}}
{{if cause: keyword}}
# The service has failed, and its log names the line of the configuration: `unknown keyword 'default-backend'`.
ssh m4 systemctl status haproxy --no-pager
# This keyword has an underscore, unlike `default-server`.
ssh m4 "sed -i 's/default-backend/default_backend/' /etc/haproxy/haproxy.cfg"
{{end if}}
# Validate the file before you use it, because a restart with an invalid file leaves haproxy stopped.
ssh m4 haproxy -c -f /etc/haproxy/haproxy.cfg
# haproxy does not notice changes to its file. Restart it, and repeat the request that failed until it returns `ok`.
ssh m4 systemctl restart haproxy
until kubectl get --raw /readyz; do sleep 1; done
