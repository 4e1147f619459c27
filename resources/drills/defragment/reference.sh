# {{leader}} is the leader, so choose a follower to take over later. The first column of the member list is its ID.
next=$(etcdctl member list | grep -v ', {{leader}},' | head -1 | cut -d, -f1)
# Defragment the followers first, one at a time, and check the cluster's health after each. While one is blocked, the other two still serve their clients. Defragmentation can take longer than the default timeout of 5 seconds.
for host in m1 m2 m3; do
  if [ $host != {{leader}} ]; then etcdctl --endpoints=http://$host:2379 --command-timeout=60s defrag; etcdctl endpoint health --cluster; fi
done
# Transfer leadership, which is faster than waiting for an election timeout. The request must go to the current leader.
etcdctl --endpoints=http://{{leader}}:2379 move-leader $next
# {{leader}} is now a follower, so defragment it like the others.
etcdctl --endpoints=http://{{leader}}:2379 --command-timeout=60s defrag
# Check the result. `DB SIZE` is now below 2 MB on every member, and {{leader}} is not the leader.
etcdctl endpoint status --cluster -w table
