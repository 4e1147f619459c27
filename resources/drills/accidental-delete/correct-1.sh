# title: Read the values from a copy of the snapshot without starting an etcd, and write them in one transaction
{{if complication: damaged, foreign}}
snapshot=/backup/monday.db
{{end if}}
{{if complication: none}}
snapshot=/backup/tuesday.db
{{end if}}
cp $snapshot /tmp/copy.db
etcd-dump-db iterate-bucket /tmp/copy.db key --decode > /tmp/dump.txt
# The dump has every revision of a key, and begins with the newest.
{
  echo
  grep 'key "/config/{{team}}/' /tmp/dump.txt | awk -F'"' '!seen[$2]++ { print "put " $2 " " $4 }'
  echo
  echo
} | etcdctl --endpoints={{m3.client}} txn
