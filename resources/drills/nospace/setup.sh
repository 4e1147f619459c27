drill writes 5
for round in 1 2 3 4 5 6; do drill fill /{{topic}}/ 10 200000 2> /dev/null || break; done
until etcdctl alarm list | grep -q NOSPACE; do sleep 0.2; done
# fill the last page, so that the next few writes raise the alarm again even on a slow computer
drill retry etcdctl alarm disarm > /dev/null
until etcdctl alarm list | grep -q NOSPACE; do drill fill /{{topic}}/ 10 1000 2> /dev/null || true; done
drill mark full /{{topic}}/
