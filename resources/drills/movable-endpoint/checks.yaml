- id: balancer-m4
  name: HAProxy on m4 checks and uses all three API servers
  load-balancer: {host: m4, backends: [m1, m2, m3], health-checks: true}
- id: balancer-m5
  name: HAProxy on m5 checks and uses all three API servers
  load-balancer: {host: m5, backends: [m1, m2, m3], health-checks: true}
- id: owner
  name: Exactly one of m4 and m5 has the address
  command:
    host: m1
    run: |
      owners=$(for host in m1 m2 m3 m4 m5; do ssh $host ip -brief address | grep -qwF {{virtual-ip}} && echo $host; done)
      echo ${owners:-no host} | sed 's/ m/ and m/g'
    matches: ^m[45]$
  passed: "{{virtual-ip}} is on {output}"
  failed: "{{virtual-ip}} is on {output}; see journalctl -u keepalived on both hosts"
- id: name
  name: All hosts resolve the endpoint to the address
  command:
    host: m1
    run: |
      for host in m1 m2 m3 m4 m5; do
        address=$(ssh $host getent hosts api.shop.test | awk '{ print $1 }')
        [ "$address" = {{virtual-ip}} ] || { echo "on $host, api.shop.test resolves to ${address:-nothing}"; exit 1; }
      done
  passed: api.shop.test resolves to {{virtual-ip}} on all five hosts
  failed: "{output}"
- id: clients
  name: The administrators and the workers reach the cluster through the endpoint
  command:
    host: m1
    run: |
      for place in m{1,2,3}:/root/.kube/config m{4,5}:/etc/kubernetes/kubelet.conf; do
        ssh ${place%:*} "file=${place#*:}"'
          server=$(kubectl --kubeconfig $file config view --minify -o jsonpath="{.clusters[0].cluster.server}")
          [ "$server" = https://api.shop.test:6443 ] || { echo "$file on $(hostname) points to ${server:-no server}"; exit 1; }
          kubectl --kubeconfig $file --request-timeout=5s get --raw /version > /dev/null' || exit
      done
  passed: the kubeconfigs on all five hosts reach the cluster through api.shop.test:6443
  failed: "each kubeconfig should reach the cluster through https://api.shop.test:6443: {output}"
- id: verification
  name: Every kubeconfig verifies the API server
  kubeconfigs-verify: {host: m1}
- id: access-control
  name: Access control is no weaker than at the start
  access-control: {}
- id: failover
  name: kubectl and the workers recover in time when HAProxy or its host fails
  endpoint-failover:
    address: "{{virtual-ip}}"
    from: m1
    kubectl-within: 15s
    workers: [m4, m5]
    workers-within: 40s
    checks: [balancer-m4, balancer-m5, owner, name, clients]
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: all, within: 1m, checks: [balancer-m4, balancer-m5, owner, clients, access-control]}
