### a fixed date in several forms
date -d '2026-01-02 03:04:05' +%Y-%m-%d_%H%M%S
date -d '2026-01-02 03:04:05' '+%F %T %a %b %e %j %u %s'
date -d '2026-01-02 03:04:05' +%s
### from seconds
date -d @0; date -d @1767323045 +%FT%TZ; date -u -d @1767323045 -Is
### days before and after
date -d '2026-03-01 -1 day' +%F; date -d '2026-01-31 +1 month' +%F
date -d '2026-01-01 + 2 weeks' +%F; date -d '2026-01-02 3 hours ago' '+%F %H'
### days between two dates
a=$(date -d 2026-01-01 +%s); b=$(date -d 2026-03-01 +%s)
echo $(((b - a) / 86400))
### the day of the week
for d in 2026-01-0{1..4}; do date -d "$d" '+%a %u'; done
### other input formats
date -d '2 Jan 2026' +%F; date -d 'Jan 2 2026 15:04' '+%F %R'; date -d 20260102 +%F; date -d '2026-01-02T03:04:05Z' +%s
date -d '2026-01-02 03:04:05 +0200' '+%F %T'; date -d '01/02/2026' +%F
### a zone
TZ=Europe/Berlin date -d '2026-07-01 12:00 UTC' '+%H:%M %Z'
TZ=America/New_York date -d @0 '+%F %H'
### an invalid date
date -d nonsense; echo "code $?"
date -d 2026-13-01; echo "code $?"
### RFC and ISO output formats
date -R -d @0; date -Ins -d @0; date --rfc-3339=seconds -d @0; date -d @0 +%c; date -d @0 +%x_%X
### padding
date -d 2026-01-02 '+%-d %-m %_d %e %y %C %I %p'
### testing for an age under one day
now=$(date -d '2026-01-02 12:00' +%s)
for t in '2026-01-02 01:00' '2026-01-01 01:00'; do
  age=$(((now - $(date -d "$t" +%s)) / 3600))
  if ((age < 24)); then echo "$age h, fresh"; else echo "$age h, old"; fi
done
### date +%s and EPOCHSECONDS
a=$(date +%s); b=$EPOCHSECONDS
((b - a <= 1)) && echo "the same second"
### a name with the date of today
touch "snap-$(date +%F).db"; ls snap-????-??-??.db | wc -l; rm snap-*
### seconds that a script took
SECONDS=0; sleep 0.1; echo "$((SECONDS <= 1))"
SECONDS=3600; echo "$((SECONDS / 3600)) h"
### days until a certificate expires
end='Jan 31 00:00:00 2026 GMT'
echo "$((($(date -d "$end" +%s) - $(date -d '2026-01-01' +%s)) / 86400)) days"
### the last day of a month
date -d '2024-02-01 +1 month -1 day' +%d
### nanoseconds and hundredths
date -d '2026-01-01 00:00:00.25' +%s.%N; date -d '2026-01-01 00:00:00.25' +%3N
### a date from a file name
f=snap-20260102-030405.db
d=${f#snap-}; d=${d%.db}
date -d "${d%-*} ${d:9:2}:${d:11:2}:${d:13:2}" '+%F %T'
### week numbers
date -d 2026-01-01 '+%V %U %W %G'; date -d 2024-12-30 '+%G-W%V'
### a day by its name
for d in 'last monday' 'next friday' sunday; do date -d "$d" '+%u %T'; done
[ "$(date -d 'yesterday 10:00' +%s)" -lt "$(date +%s)" ] && echo before
### today at midnight
[ "$(date -d today +%F)" = "$(date +%F)" ] && echo today
[ "$(date -d 00:00 +%s)" -eq "$(date -d "$(date +%F)" +%s)" ] && echo midnight
### several relative items
date -d '2026-01-02 10:00 UTC + 1 day 2 hours 5 min ago' '+%F %T'
date -d '2026-01-15 1 month ago' +%Y-%m; date -d '2026-01-02 12:00 tomorrow' '+%F %T'
date -d '20260102 +1 week' +%F; date -d '2026/01/02 10pm' '+%F %R'
### a signed number after the time is a zone offset
date -d '2026-01-02 03:04:05 -1 day' '+%F %T'; date -d '2026-01-02 03:04:05 + 2 hours' '+%F %T'
### a zone inside the date string
date -d 'TZ="Asia/Tokyo" 2026-01-02 09:00' +%FT%T%:z
TZ=Europe/Berlin date -d '2026-03-28 12:00 tomorrow' '+%F %T %z'
TZ=CET-1 date -d @0 '+%R %Z %z'; TZ=Asia/Kolkata date -d @0 '+%R %Z %:z'; TZ=Nowhere date -d @0
for z in CET-1CEST,M3.5.0,M10.5.0/3 EST5EDT; do TZ=$z date -d '2026-07-01 12:00 UTC' '+%R %Z'; TZ=$z date -d '2026-01-01 12:00 UTC' '+%R %Z'; done
### -u overrides TZ
TZ=America/New_York date -u -d '2026-01-02 12:00' '+%R %Z'
export TZ=America/New_York; date -d '2026-01-02 12:00' -uIminutes; date -d @0 -Iseconds
### all forms of ISO 8601
for p in date hours minutes seconds ns; do date -d @1.5 --iso-8601=$p; date -d @1.5 -I$p; done
date -d @0 -I; date -d @0 --rfc-3339=ns; date -d @0 --rfc-email; date -d @0 -Ix; echo "code $?"
### field widths and case flags
date -d '2026-01-02 03:04:05' '+%5d|%_5d|%05e|%^a|%^B|%#p|%#Z|%P|%10a|%k|%l|%r|%q|%g|%h|%D|%Q|%%|%_H|%-M|%-j|%6N|%-S'
### date -r prints a file's time
touch -d '2026-01-02 03:04:05' f; date -r f '+%F %T'; date -r f -R; date -r none; echo "code $?"
### an unquoted format and bad options
date +%F %T; echo "code $?"; date -x; date --none; date -d; echo "code $?"
date -R +%F; date -d @0 -r f
### invalid dates
for d in 2026-02-30 25:00 '10:00 11:00' 2026-01 'Jan 2026' '@12 +1 day' '1.5 hours ago' noon; do date -d "$d" +%F 2> /dev/null || echo "not $d"; done
### a time by printf
printf '%(%F %T)T\n' 0 1767323045; printf '%(%s)T\n' 5; printf '%(%-d.%-m.%Y)T|%5(%y)T\n' 0 0
TZ=Asia/Tokyo; printf '%(%R %Z)T\n' 0; date -d @0 +%R
### comparing a log timestamp
line='2026-01-02T03:04:05.678Z etcd started'
t=$(date -d "${line%% *}" +%s%3N); echo "$t $((t / 1000))"
date -d "$(echo 'Jan  2 03:04:05' | cut -c1-15)" '+%m-%d %T'
### the hour of a run
h=$(date -d '2026-01-02 08:00' +%-H); echo $((h + 1)); [ "$(date -d 2026-01-03 +%u)" -ge 6 ] && echo weekend
### days until an expiry date
end=$(date -ud 'Mar  1 12:00:00 2026 GMT' +%s); start=$(date -ud 'Fri Jan  2 12:00:00 UTC 2026' +%s)
echo "$(((end - start) / 86400)) days"; date -d "@$((end - 30 * 86400))" '+renew on %A, %d %B'
### dates from a file
printf '2026-01-02\n@0\n' | date -f - +%F; echo 2026-03-04 > f; date -f f +%s
printf 'never\n2026-01-02 10:00' | date -uf /dev/stdin -Iseconds; echo "code $?"; date -f none; date -f f -d now
