# title: Writing the right value again and compacting repairs a corrupt member
# fails: replaced because /remove that member/
# costs: The hashes agree again, but you have fixed only the one difference that you knew about. The damaged database stays in service.
echo {{victim}} > /root/answer.txt
revision=$(etcdctl put /bank/{{account}} {{amount}} -w json | jq .header.revision)
etcdctl compact --physical $revision
