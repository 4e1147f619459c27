# title: A snapshot whose status looks fine can be restored
# fails: answer because /contains "{{c}}\.db"/
# costs: The status of a file with a flipped bit looks normal. The restore rejects the file just when you need it or, with --skip-hash-check, restores a value that was never written.
for name in {{d}} {{c}} {{b}} {{a}}; do
  if etcdutl snapshot status /backup/$name.db; then echo $name.db > /root/answer.txt; break; fi
done
