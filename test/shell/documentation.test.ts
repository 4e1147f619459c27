/**
 * Runs the commands from Kubernetes' page on operating etcd and from etcd's pages on maintenance, runtime
 * reconfiguration and disaster recovery, on systemd hosts. Later commands depend on earlier ones.
 */
import { afterAll, beforeAll, describe, it } from "vitest";
import { type PastedCommand, PagesLab, REPLACE_MEMBER } from "./pages.ts";
import { missing, needs } from "./quorum-lab.ts";

const restore = (name: string): string => `$ etcdutl snapshot restore snapshot.db \\
  --name ${name} \\
  --data-dir ${name}_data_dir.etcd \\
  --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380 \\
  --initial-cluster-token etcd-cluster-1 \\
  --initial-advertise-peer-urls http://host${name[1]!}:2380`;
const start = (name: string): string => `$ etcd \\
  --name ${name} \\
  --data-dir ${name}_data_dir.etcd \\
  --listen-client-urls http://host${name[1]!}:2379 \\
  --advertise-client-urls http://host${name[1]!}:2379 \\
  --listen-peer-urls http://host${name[1]!}:2380 &`;

const pages: Readonly<Record<string, readonly PastedCommand[]>> = {
  "etcd, Maintenance": [
    ["m4", "# set a very small 16 MiB quota\n$ etcd --quota-backend-bytes=$((16*1024*1024)) 2> /dev/null &", ""],
    ["m4", "etcdctl endpoint health", "is healthy", "eventually"],
    [
      "m4",
      "# fill keyspace\n$ while [ 1 ]; do dd if=/dev/urandom bs=1024 count=1024  | ETCDCTL_API=3 etcdctl put key  || break; done",
      "etcdserver: mvcc: database space exceeded",
      "eventually",
    ],
    ["m4", "$ ETCDCTL_API=3 etcdctl --write-out=table endpoint status", /DB SIZE[^]*NOSPACE/],
    ["m4", "$ ETCDCTL_API=3 etcdctl alarm list", /memberID:\d+ alarm:NOSPACE/],
    [
      "m4",
      `$ rev=$(ETCDCTL_API=3 etcdctl --endpoints=:2379 endpoint status --write-out="json" | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*')\n$ ETCDCTL_API=3 etcdctl compact $rev`,
      /compacted revision \d+|has been compacted/,
    ],
    // A compaction deletes its records in the background, and a person types more slowly than that.
    ["m4", "curl -s localhost:2379/metrics | grep ^etcd_debugging_mvcc_db_compaction_last", / [1-9]/, "eventually"],
    ["m4", "$ ETCDCTL_API=3 etcdctl defrag", "Finished defragmenting etcd member[127.0.0.1:2379]"],
    ["m4", "$ ETCDCTL_API=3 etcdctl alarm disarm", /alarm:NOSPACE/],
    ["m4", "$ ETCDCTL_API=3 etcdctl put newkey 123", "OK"],
    ["m4", "kill %1; rm -r default.etcd", ""],
    ["m1", "etcdctl put somekey 1; etcdctl put somekey 2; etcdctl put somekey 3", "OK"],
    ["m1", "$ etcdctl compact 3\n$ etcdctl get --rev=2 somekey", "required revision has been compacted"],
    ["m1", "$ etcdctl defrag --cluster", /(Finished defragmenting etcd member\[http.*\n){3}/],
    [
      "m1",
      "$ etcdctl snapshot save backup.db\n$ etcdutl --write-out=table snapshot status backup.db",
      /Snapshot saved at backup.db[^]*HASH/,
    ],
  ],
  "Kubernetes, Operating etcd clusters": [
    [
      "m4",
      "etcd --listen-client-urls=http://$PRIVATE_IP:2379 \\\n   --advertise-client-urls=http://$PRIVATE_IP:2379 2> /dev/null & single=$!",
      "",
    ],
    ["m4", "etcdctl --endpoints $PRIVATE_IP:2379 endpoint health", "is healthy", "eventually"],
    ["m4", "kill $single; wait; rm -r default.etcd", ""],
    ["m1", "ETCDCTL_API=3 etcdctl --endpoints $ENDPOINT snapshot save snapshot.db", "Snapshot saved at snapshot.db"],
    ["m1", "etcdutl --write-out=table snapshot status snapshot.db ", /HASH .*REVISION/],
    [
      "m1",
      "export ETCDCTL_API=3\netcdctl --write-out=table snapshot status snapshot.db",
      /HASH[^]*Deprecated: Use `etcdutl snapshot status` instead/,
    ],
    ["m1", "etcdutl --data-dir <data-dir-location> snapshot restore snapshot.db\nls /var/lib/etcd-restored", "member"],
    ...REPLACE_MEMBER,
  ],
  "etcd, Disaster recovery": [
    ["m2", "etcdctl put /registry/pods/default/web before", "OK"],
    ["m2", "$ etcdctl snapshot save snapshot.db", "Snapshot saved at snapshot.db"],
    ["m2", "$ etcdutl snapshot status snapshot.db -w table", "TOTAL KEYS"],
    [
      "m2",
      "$ etcdutl snapshot restore snapshot.db --data-dir output-dir; ls output-dir; rm -r output-dir",
      /^member$/m,
    ],
    [
      "m2",
      "$ etcdutl snapshot restore snapshot.db --bump-revision 1000000000 --mark-compacted --data-dir output-dir",
      "marking revision compacted",
    ],
    ["m4", "kill %%", ""],
    [
      "m2",
      "for host in m1 m2 m3; do ssh $host systemctl stop etcd; done; scp snapshot.db m1:; scp snapshot.db m3:",
      "",
    ],
    ...["m1", "m2", "m3"].map((name) => [name, restore(name), "restored snapshot"] as const),
    ...["m1", "m2", "m3"].map((name) => [name, start(name), "etcd requires IP addresses"] as const),
    ["m2", "etcdctl get /registry/pods/default/web", "before", "eventually"],
    ["m3", "etcdctl endpoint health --cluster", /(.*is healthy.*\n){3}/, "eventually"],
  ],
  "etcd, Runtime reconfiguration": [
    ["m2", "$ etcdctl member list", /(.*, started, m\d, .*\n){3}/],
    [
      "m2",
      "$ etcdctl member update a8266ecf031671f3 --peer-urls=http://10.0.1.10:2380",
      /Member +[0-9a-f]+ updated in cluster/,
    ],
    [
      "m2",
      "$ etcdctl member add infra3 --peer-urls=http://10.0.1.13:2380 --learner",
      /Member +[0-9a-f]+ added as learner to cluster[^]*ETCD_INITIAL_CLUSTER_STATE="existing"/,
    ],
    [
      "m2",
      "$ etcdctl member add infra4 --peer-urls=http://10.0.1.14:2380 --learner",
      "etcdserver: too many learner members in cluster",
    ],
    ["m4", "rm -r /var/lib/etcd/member", ""],
    [
      "m4",
      `$ export ETCD_NAME="infra3"
$ export ETCD_INITIAL_CLUSTER="infra0=http://10.0.1.10:2380,infra1=http://10.0.1.11:2380,infra2=http://10.0.1.12:2380,infra3=http://10.0.1.13:2380"
$ export ETCD_INITIAL_CLUSTER_STATE=existing
$ etcd --listen-client-urls http://10.0.1.13:2379 --advertise-client-urls http://10.0.1.13:2379 --listen-peer-urls http://10.0.1.13:2380 --initial-advertise-peer-urls http://10.0.1.13:2380 --data-dir %data_dir% 2> /dev/null &`,
      "",
    ],
    ["m2", "$ etcdctl member promote 9bf1b35fc7761a23", /Member +[0-9a-f]+ promoted in cluster/, "eventually"],
    ["m2", "$ etcdctl member promote 9bf1b35fc7761a23", "etcdserver: can only promote a learner member"],
    ["m2", "$ etcdctl member promote 12345abcde", "etcdserver: member not found"],
    ["m2", "$ etcdctl member remove a8266ecf031671f3", /Member +[0-9a-f]+ removed from cluster/],
    ["m2", "$ etcdctl member list", /^(?:.*, started, (?:m2|m3|infra3), .*\n){3}/],
    [
      "m1",
      "export ETCD_NAME=m1 ETCD_DATA_DIR=m1_data_dir.etcd\n$ etcd",
      "the member has been permanently removed from the cluster",
      "eventually",
    ],
  ],
};

describe.skipIf(missing.length > 0)(`commands pasted from upstream documentation${needs}`, { timeout: 300_000 }, () => {
  let hosts: PagesLab;
  beforeAll(async () => {
    hosts = await PagesLab.open({ spare: 1 });
  }, 300_000);
  afterAll(() => hosts?.close(), 60_000);
  it.each(Object.keys(pages))("%s", async (page) => {
    for (const pasted of pages[page]!) await hosts.paste(pasted);
  });
});
