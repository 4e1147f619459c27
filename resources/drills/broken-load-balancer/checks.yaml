- id: through
  name: kubectl gets through the load balancer
  command: {host: m1, run: "kubectl --server https://kubernetes:6443 get --raw /readyz", prints: ok}
- id: all
  name: It has all three API servers
  command: {host: m4, run: "grep -cE '^ *server .*:6443' /etc/haproxy/haproxy.cfg", prints: "3"}
- id: checks
  name: It asks each whether it is ready
  command: {host: m4, run: "grep -qE '^ *(option httpchk|http-check send).*/(readyz|healthz|livez)' /etc/haproxy/haproxy.cfg && grep -qE '^ *(default-)?server .*check( |$)' /etc/haproxy/haproxy.cfg"}
