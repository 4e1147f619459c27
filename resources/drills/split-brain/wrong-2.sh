# title: An isolated member still has the same data as the others
# fails: same-data because /{{victim}} is \d+ revisions behind/
# costs: It falls further behind with every write, and serializable reads from it return old values.
etcdctl endpoint hashkv --cluster
