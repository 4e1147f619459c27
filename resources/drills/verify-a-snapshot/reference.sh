# Order the snapshots by revision, not by name or date. `{{d}}.db` is not a readable database, and `{{c}}.db` has the highest revision of the others.
for file in /backup/*.db; do echo $file; etcdutl snapshot status $file -w table; done
# `status` does not verify the digest, so try a restore into a scratch directory. It fails with `expected sha256`: the file changed after it was saved.
etcdutl snapshot restore /backup/{{c}}.db --data-dir /tmp/try-{{c}}
# The snapshot with the next highest revision restores without an error.
etcdutl snapshot restore /backup/{{b}}.db --data-dir /tmp/try-{{b}}
# Record the answer.
echo {{b}}.db > /root/answer.txt
