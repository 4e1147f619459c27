/**
 * Sets up a cluster as most guides do: with names in /etc/hosts, and per-host certificates that do not include
 * 127.0.0.1.
 */
import { expect, it } from "vitest";
import { missing, needs, sh } from "./quorum-lab.ts";

const GUIDE = String.raw`
set -e
for host in m1 m2 m3; do ssh $host systemctl stop etcd; done
lines="$IP1 node-a.lab.test node-a
$IP2 node-b.lab.test node-b
$IP3 node-c.lab.test node-c"
echo "$lines" >> /etc/hosts
[ "$(getent hosts node-b | xargs)" = "$IP2 node-b.lab.test node-b" ]
[ "$(dig +short node-c.lab.test)" = "$IP3" ]
ping -c1 -W5 node-b | grep -o '1 received'
ssh root@node-c hostname

openssl ecparam -name prime256v1 -genkey -out ca.key
openssl req -x509 -new -key ca.key -subj /CN=ca -out ca.crt
member() {
  openssl ecparam -name prime256v1 -genkey -out peer.key
  openssl req -new -key peer.key -subj /CN=$1 -out peer.csr
  openssl x509 -req -in peer.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out peer.crt -extfile <(echo "subjectAltName=$3")
  scp -q ca.crt peer.crt peer.key node-$1:/tmp/
  ssh node-$1 systemd-run -q etcd --name $1 --data-dir /tmp/data \
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://node-$1:2379 \
    --listen-peer-urls https://0.0.0.0:2380 --initial-advertise-peer-urls https://$2:2380 \
    --initial-cluster a=https://node-a.lab.test:2380,b=https://node-b.lab.test:2380,c=https://$IP3:2380 \
    --peer-client-cert-auth --peer-cert-file /tmp/peer.crt --peer-key-file /tmp/peer.key --peer-trusted-ca-file /tmp/ca.crt
}
member a node-a.lab.test DNS:node-a.lab.test
member b node-b.lab.test 'DNS:*.lab.test'
member c $IP3 IP:$IP3
# added late on purpose: running members must pick up the names too
for host in node-b node-c; do echo "$lines" | ssh $host 'cat >> /etc/hosts'; done
until etcdctl --endpoints node-a:2379 endpoint health --cluster 2>&1 | grep -c 'is healthy' | grep -q 3; do sleep 0.3; done
curl -s node-b:2379/version | jq -r 'keys[0]'
`;

it.skipIf(missing.length > 0)(
  `members resolve each other through /etc/hosts, and accept certificates for a name, a wildcard or an address${needs}`,
  async () => {
    const { code, out, err } = await sh(GUIDE);
    expect({ code, out }, err).toEqual({ code: 0, out: "1 received\nm3\netcdcluster\n" });
  },
);
