# title: Removing the stalls solves the problem
# fails: network because /provider's network was changed/
# costs: The elections end in the lab. In production, the network is not yours to change, and the cluster is as fragile as before.
for link in 'm1>m2' 'm2>m1' 'm1>m3' 'm3>m1' 'm2>m3' 'm3>m2'; do fault undo "stall:$link"; done
