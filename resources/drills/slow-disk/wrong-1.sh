# title: move-leader can be sent to any member
# fails: leader because /needs a leader with a fast disk/
# costs: The request went to a follower, so it failed with "no leader endpoint given". The leader is unchanged, and the cluster is still slow.
echo {{victim}} > /root/answer.txt
next=$(etcdctl member list | grep ', m1,' | cut -d, -f1)
etcdctl --endpoints={{m1.client}} move-leader $next
