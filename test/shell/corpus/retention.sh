### copies older than a week are removed
for d in 1 5 8 30; do touch -d "$d days ago" "snap-$d.db"; done
find . -name 'snap-*.db' -mtime +6 -delete
ls snap-*
### the newest three are kept
for d in 1 2 3 4 5; do touch -d "2026-01-0$d" "s$d.db"; done
ls -t s?.db | tail -n +4 | xargs -r rm --
ls s?.db
### the newest two of an array
for d in 1 2 3 4; do touch -d "2026-01-0$d" "s$d.db"; done
mapfile -t all < <(ls -t s?.db)
for old in "${all[@]:2}"; do echo "removes $old"; rm "$old"; done
### days, weeks and months
#!/bin/bash
# daily copies for a week, those of Sundays for a month, those of the first day for ever
today=$(date -d 2026-03-15 +%s)
kept=0
for age in $(seq 0 74); do
  day=$(date -u -d "@$((today - age * 86400))" '+%F %u %d')
  read -r name weekday number <<< "$day"
  if ((age < 7)); then why=daily
  elif [[ $weekday == 7 ]] && ((age < 31)); then why=weekly
  elif [[ $number == 01 ]]; then why=monthly
  else continue; fi
  printf '%s %s\n' "$name" "$why"
  kept=$((kept + 1))
done
echo "$kept kept"
### by the date in the name
touch snap-2026010{1..5}.db
limit=20260103
for f in snap-*.db; do
  d=${f#snap-}; d=${d%.db}
  if [ "$d" -lt "$limit" ]; then rm -v "$f"; fi
done
### by a total size
for n in 1 2 3 4; do head -c 1000 /dev/zero > "s$n.db"; touch -d "2026-01-0$n" "s$n.db"; done
total=$(cat s?.db | wc -c)
for f in $(ls -tr s?.db); do
  ((total <= 2500)) && break
  size=$(stat -c %s "$f"); rm "$f"; total=$((total - size)); echo "$f gone, $total left"
done
### the last copy is never removed
touch -d '90 days ago' only.db
if [ "$(ls ./*.db | wc -l)" -gt 1 ]; then find . -name '*.db' -mtime +30 -delete; else echo "only one left, kept"; fi
### old logs are compressed, older ones removed
touch -d '2 days ago' a.log; touch -d '10 days ago' b.log; touch -d '40 days ago' c.log
find . -name '*.log' -mtime +30 -exec rm {} \;
find . -name '*.log' -mtime +7 -exec gzip {} \;
ls *.log*
### one directory a day
mkdir 2026-01-0{1..5}
ls -d 2026-* | sort -r | tail -n +3 | while read -r d; do rm -r "$d"; done
ls -d 2026-*
### a pattern that finds nothing
find . -name '*.bak' -mtime +1 -print0 | xargs -0 -r rm -v; echo "code $?"
ls -t *.bak 2> /dev/null | tail -n +3 | xargs -r rm; echo "code $?"
rm *.bak; echo "code $?"
### a rotation like logrotate's
#!/bin/bash
file=app.log keep=3
for run in one two three four five; do
  echo "$run" > "$file"
  [[ -f $file.$keep.gz ]] && rm "$file.$keep.gz"
  for ((i = keep - 1; i >= 1; i--)); do
    if [[ -f $file.$i.gz ]]; then mv "$file.$i.gz" "$file.$((i + 1)).gz"; fi
  done
  gzip -c "$file" > "$file.1.gz"
  : > "$file"
done
for f in "$file".*.gz; do echo "$f $(zcat "$f")"; done
stat -c %s "$file"
### counted by the month
touch snap-2026-0{1,2}-{01,15}.db snap-2026-03-01.db
ls snap-* | cut -d- -f2,3 | sort | uniq -c | awk '{print $2 ": " $1}'
