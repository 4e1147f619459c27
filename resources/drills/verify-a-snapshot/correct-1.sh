# title: Compare each file's SHA-256 with the one at its end instead of restoring it
cd /backup
for file in *.db; do
  [ "$(head -c -32 $file | sha256sum | cut -d' ' -f1)" = "$(tail -c 32 $file | xxd -p -c 32)" ] || continue
  echo "$(etcdutl snapshot status $file -w json | jq .revision) $file"
done | sort -n | tail -1 | cut -d' ' -f2 | tr -d '\n' > ~/answer.txt
