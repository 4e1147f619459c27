### tar creates, lists and extracts
mkdir data; echo 1 > data/a; echo 2 > data/b
tar -czf b.tar.gz data; tar -tzf b.tar.gz | sort
rm -r data; tar -xzf b.tar.gz; cat data/a data/b
### tar -C omits the parent directory
mkdir -p var/etcd; echo x > var/etcd/db
tar -C var -czf b.tgz etcd; tar -tf b.tgz | sort
mkdir out; tar -xf b.tgz -C out; cat out/etcd/db
### tar extracts a single member
mkdir d; echo 1 > d/a; echo 2 > d/b; tar -cf d.tar d; rm -r d
tar -xf d.tar d/b; ls d; tar -xOf d.tar d/a
### tar --exclude
mkdir -p d/wal; touch d/db d/x.tmp d/wal/1
tar --exclude='*.tmp' --exclude=d/wal -cf d.tar d; tar -tf d.tar | sort
### tar strips leading components
mkdir -p etcd-v3/bin; echo x > etcd-v3/bin/etcd
tar -czf e.tar.gz etcd-v3; rm -r etcd-v3; mkdir opt
tar -xzf e.tar.gz -C opt --strip-components=1; find opt | sort
### tar -v
mkdir d; touch d/a
tar -cvf d.tar d; tar -xvf d.tar
### a missing or corrupt archive
tar -xf none.tar 2> /dev/null; echo "code $?"
echo junk > bad.tar.gz; tar -xzf bad.tar.gz 2> /dev/null; echo "code $?"
### tar -c reports a missing file
tar -cf a.tar none 2> errors; echo "code $?"; head -n 1 errors
### through a pipe
mkdir d; echo hello > d/f
tar -cf - d | gzip | gunzip | tar -tf - | sort
[ "$(tar -cz d | wc -c)" -gt 50 ] && echo packed
### absolute names
mkdir d; echo x > d/f
tar -cPf a.tar "$PWD/d/f"; tar -tPf a.tar | xargs basename
tar -cf b.tar "$PWD/d" 2>&1 | head -n 1
### tar preserves modes and times
echo x > f; chmod 750 f; touch -d 2026-01-02 f; tar -cf a.tar f; rm f; tar -xf a.tar
stat -c %a f; date -r f +%F
### old options without a dash
mkdir d; touch d/f; tar czf a.tgz d; tar tzf a.tgz | sort
### tar -r appends
touch a b; tar -cf x.tar a; tar -rf x.tar b; tar -tf x.tar
### tar -T reads names from a file
touch a b c; printf 'a\nc\n' > list
tar -cf x.tar -T list; tar -tf x.tar
### gzip replaces the file
echo text > f; gzip f; ls; gunzip f.gz; cat f
### gzip keeps the file
echo text > f; gzip -k f; ls f*; zcat f.gz; gzip -dc f.gz; gzip -t f.gz && echo good
### gzip -c to another file
echo text > f; gzip -c f > copy.gz; gunzip -c copy.gz; gzip -9 < f | gzip -d
### gzip keeps the mode
echo secret > f; chmod 600 f; gzip f; stat -c %a f.gz
### gzip does not overwrite
echo 1 > f; gzip -k f; gzip f < /dev/null; echo "code $?"; gzip -f f; ls
### a broken gzip file
echo junk > f.gz; gzip -t f.gz; echo "code $?"; zcat f.gz; echo "code $?"
### gunzip rejects an unknown suffix
echo a > f; gunzip f; echo "code $?"; gunzip none.gz; echo "code $?"
### zgrep on compressed logs
printf 'ok\nerror 1\n' | gzip > a.gz; printf 'error 2\n' > b
zgrep error a.gz; zgrep -h error a.gz b; zcat -f a.gz b | grep -c error
### xz and bzip2
echo text > f; xz -k f; xz -dc f.xz; bzip2 -k f; bzcat f.bz2
### gzip reduces the size
head -c 100000 /dev/zero > f; gzip -k f
[ "$(stat -c %s f.gz)" -lt 1000 ] && echo "much smaller"
### a snapshot is compressed and verified by checksum
echo data > snap.db; sha256sum snap.db > snap.db.sha256
gzip snap.db; gunzip snap.db.gz; sha256sum -c snap.db.sha256
### the names come from find
touch a b; find . -name '[ab]' | sort | tar -cf x.tar --no-recursion -T -; tar -tf x.tar
### gzip -v reports the ratio
head -c 100000 /dev/zero > z; echo hello > h; gzip -v z; gzip -kv h; gzip -l z.gz; gzip -l z.gz h.gz; gzip -l < h.gz; gunzip -v z.gz; gzip -tv h.gz; gzip -cv h > /dev/null
### files that gzip skips
echo a > a; mkdir d; echo b > d/b; ln -s a l; echo c > c; ln c e
gzip d; echo "code $?"; gzip l; echo "code $?"; gzip e; echo "code $?"; gzip none; echo "code $?"; gunzip a; echo "code $?"
gzip a; gzip a.gz; echo "code $?"; echo x > a; gunzip a.gz; echo "code $?"; gzip -x a; echo "code $?"; gzip --none a; gzip -f l; gzip -q d; echo "code $?"
### gzip -r on a log directory
mkdir -p d/e; echo 1 > d/a.log; echo 2 > d/e/b.log; gzip -r d; find d -type f | sort; gzip -rv d 2>&1 | sort; gunzip -r d; cat d/a.log d/e/b.log
### gzip -S and tar suffixes
echo x > f; gzip -S .pack f; ls; gunzip -S .pack f.pack; tar -czf a.tgz f; gunzip a.tgz; tar -tf a.tar; gzip -k9 f; gunzip -c f; gunzip -f f; ls
### concatenated gzip streams
echo one | gzip > a.gz; echo two | gzip -1 >> a.gz; zcat a.gz a.gz; gunzip a; cat a
### a truncated gzip file
seq 5000 | gzip > a.gz; head -c 5000 a.gz > b.gz; gzip -t b.gz; echo "code $?"; gunzip b.gz; echo "code $?"; zcat b.gz 2> /dev/null | head -n 2; : > e.gz; zcat e.gz; echo "code $?"; ls
### gzip preserves the modification time
echo x > f; touch -d 2026-01-02 f; chmod 640 f; gzip f; date -r f.gz +%F; gunzip f.gz; date -r f +%F; stat -c %a f
### gzip in the middle of a pipeline
seq 20000 | gzip -c | gzip -dc | tail -n 1; seq 100000 | gzip | zcat | head -n 1; echo text | gzip -9n | base64 | head -c 6
### tar usage errors
touch a; tar; echo "code $?"; tar -cf; echo "code $?"; tar -cf x.tar; echo "code $?"; tar -cxf x.tar a; echo "code $?"; tar -Q; echo "code $?"; tar --none; echo "code $?"
tar -cfv y.tar a; echo "code $?"; tar -t a; echo "code $?"; tar -cf none/x.tar a; echo "code $?"; tar xf a; echo "code $?"; tar -xf none; echo "code $?"; tar -xf y.tar -C none; rm v
### tar options after the names have no effect
mkdir d; touch d/a d/b; tar -cf x.tar d --exclude=b; echo "code $?"; tar -tf x.tar | sort; tar -xf x.tar d/a --exclude=b -C .; echo "code $?"
tar -cf y.tar d -C d; echo "code $?"; tar -cf z.tar d/a --exclude=a d; tar -tf z.tar | sort
### tar -tv long listing
mkdir d; echo 12345 > d/a; ln -s a d/l; chmod 750 d; chmod 600 d/a; touch -d '2026-01-02 03:04:05' d/a d
tar -cf x.tar d; tar -tvf x.tar | sort | sed 's/.....:.. d.l /NOW d.l /'; tar -tvf x.tar --full-time --numeric-owner d/a; TZ=Asia/Tokyo tar tvf x.tar d/a; tar -cvvf y.tar d/a; tar -tvf x.tar none; echo "code $?"
### tar --owner and --mtime
echo x > f; tar --owner=etcd:998 --group=etcd:998 --mtime='2020-01-01' -cf a.tar f; tar -tvf a.tar; tar --numeric-owner -tvf a.tar
tar --sort=name --owner=0 --group=0 --numeric-owner --mtime=@0 -cf b.tar f; tar -tvf b.tar; tar --sort=name --owner=0 --group=0 --numeric-owner --mtime=@0 -cf - f | sha256sum | wc -c
### exclude patterns
mkdir -p d/e/f; touch d/a d/e/b.tmp d/e/f/c; printf '*.tmp\nf\n' > ex
for o in --exclude=e --exclude='d/*' --exclude=/d/e --exclude='*/c' --exclude=d/e/ '-X ex' --exclude-from=ex '--exclude a --exclude c'; do tar -c $o -f x.tar d; echo "$o:" $(tar -tf x.tar | sort); done
tar -cf x.tar --exclude=./e -C d .; tar -tf x.tar; tar -cf x.tar d; tar -tf x.tar --exclude=e | sort; tar -X none -cf y.tar d; rm -f y.tar
### wildcards on extraction
mkdir d; touch d/a.db d/b.txt; tar -cf x.tar d; rm -r d; tar -xf x.tar '*.db'; echo "code $?"; tar -xvf x.tar --wildcards '*.db'; ls d; tar -tf x.tar --wildcards 'd/b*' 'x*'; echo "code $?"
### several -C directories
mkdir -p a/b c; touch a/1 a/b/2 c/3; tar -cf x.tar -C a 1 -C b 2 -C "$PWD/c" 3; tar -tf x.tar; tar -C a -cf y.tar .; tar -tf y.tar | sort; tar -cf z.tar a/b/ ./c//3; tar -tf z.tar
### extracting over existing files
echo old > f; tar -cf x.tar f; echo new > f; tar -xkf x.tar; echo "code $?"; cat f; tar -xf x.tar --skip-old-files; cat f; tar -xf x.tar --overwrite; cat f
### tar --remove-files
mkdir -p d/e; touch d/a d/e/b f; tar -czf x.tgz --remove-files d f; ls; tar -tzf x.tgz | sort
### tar -u adds only newer files
mkdir d; touch -d 2026-01-01 d/a d/b d; tar -cf x.tar d; touch -d 2026-01-02 d/a; tar -uvf x.tar d; tar -tf x.tar | sort; tar -rvf new.tar d/b; tar -tf new.tar; stat -c %s x.tar new.tar; tar -czf z.tgz d; tar -rf z.tgz d; echo "code $?"
### hard links
echo x > a; ln a b; tar -cf x.tar a b; tar -tvf x.tar | cut -c1,48-; rm a b; tar -xf x.tar; cat b; [ a -ef b ] && echo same
### an archive inside the archived directory
mkdir d; touch d/a; tar -cf d/x.tar d; echo "code $?"; tar -tf d/x.tar; (cd d && tar -czf all.tgz ./*) ; tar -tzf d/all.tgz | sort
### member names with ../
mkdir -p d/in; echo x > f; (cd d/in && tar -cf ../x.tar ../../f); tar -tf d/x.tar; cd d/in; tar -cPf ../p.tar ../../f; tar -xf ../p.tar; echo "code $?"
### a truncated archive, compressed and uncompressed
seq 20000 > f; tar -cf x.tar f; head -c 30720 x.tar > y.tar; tar -xf y.tar; echo "code $?"; seq 20000 > f; tar -czf x.tgz f; head -c 9000 x.tgz > y.tgz; tar -tzf y.tgz > /dev/null; echo "code $?"; tar -xzOf y.tgz > /dev/null; tar -tzf x.tar; echo "code $?"; tar -t < x.tgz; : > e.tar; tar -tf e.tar; tar -xzf e.tar; echo "code $?"
### an archive is verified by listing it
mkdir -p snap; echo data > snap/db; tar czf s.tgz snap && tar tzf s.tgz > /dev/null && echo good; tar xzOf s.tgz snap/db | sha256sum -c <(sha256sum < snap/db); tar -xzOf s.tgz snap/db; if ! tar -tzf <(head -c 50 s.tgz) > /dev/null 2>&1; then echo broken; fi
### directories keep their modes and times
mkdir -p d/e; touch d/e/f; chmod 700 d/e; touch -d 2026-01-02 d/e d; tar -cf x.tar d; rm -r d; tar -xpf x.tar; stat -c '%a %n' d d/e; date -r d/e +%F; date -r d +%F; tar -xmf x.tar; [ "$(date -r d/e/f +%Y)" = "$(date +%Y)" ] && echo now
### a copy of a directory through a pipe
mkdir -p d/e out; echo 1 > d/e/f; ln -s f d/e/l; tar -C d -cf - . | tar -C out -xvf - | sort; cat out/e/l; tar cf - d | (cd out && tar xpf -); ls out; tar -czf - d | cat > p.tgz; tar -tf p.tgz | sort
### long and non-ASCII names
n=$(printf 'x%.0s' {1..90}); mkdir -p "$n/$n"; echo 1 > "$n/$n/$n"; echo 2 > 'grüße welt'; tar -cf x.tar "$n" 'grüße welt'; rm -r "$n" gr*; tar -xf x.tar; cat "$n/$n/$n" gr*
### -T with NUL-terminated names
touch 'a b' c; find . -name '*[bc]' -print0 | sort -z | tar -czf x.tgz --null -T -; tar -tf x.tgz; tar -cf y.tar -T none; echo "code $?"; rm -f y.tar; tar -cf e.tar -T /dev/null; tar -tf e.tar; echo "code $?"; printf 'c\nnone\n' | tar -cf z.tar -T -; echo "code $?"
### tar dereferences symlinks
mkdir d real; echo 1 > real/f; ln -s ../real d/l; ln -s real/f g; tar -chf x.tar d; tar -tf x.tar | sort; tar -cf y.tar g; tar -tvf y.tar | cut -c1,49-
### tar -d compares an archive with the files
mkdir d; for f in same size content mode time gone kind; do echo 1 > d/$f; done; ln -s same d/link; touch -d 2026-01-02 d/*e d/content d/gone d/kind; tar -cf x.tar d; tar -df x.tar; echo "code $?"
echo 123 > d/size; echo 2 > d/content; touch -r d/same d/size d/content; chmod 600 d/mode; touch -d 2020-01-01 d/time; rm d/gone d/link d/kind; ln -s other d/link; mkdir d/kind
tar -df x.tar | sort; tar -dvf x.tar d/same d/size | sort; tar --compare -f x.tar d/mode; echo "code $?"; tar --diff -f x.tar none; echo "code $?"; tar -czf y.tgz d; tar -dzf y.tgz && echo "as it was"
### tar -d continues after a large changed member
mkdir d; seq 300000 > d/a; echo 1 > d/b; tar -cf x.tar d/a d/b; t=$(stat -c %y d/a); printf 9 | dd of=d/a conv=notrunc status=none; touch -d "$t" d/a; chmod 600 d/b; tar -df x.tar; tar -xOf x.tar d/a | head -n 1; rm x.tar d/a
### tar --transform renames members
mkdir -p etcd-v3/bin; echo 1 > etcd-v3/etcd; ln -s ../etcd-v3/etcd etcd-v3/l; tar --sort=name -cvf a.tar --transform 's,etcd-v3,rel,' etcd-v3; tar -tf a.tar
mkdir o p; tar -xvf a.tar -C o --transform='s/rel/new/S' ; tar -xvf a.tar -C p --xform 's/(e)(tcd)/\U\1\E\2/x;s/BIN/b/i' --transform 's/l/L/g' --strip-components 1 --show-transformed-names rel/etcd rel/bin
tar -tf a.tar --transform 's,^,x/,' --show-transformed-names; tar -cf b.tar --transform 'nonsense' o; echo $?; tar -cf - --transform 's;.*/;;' etcd-v3/etcd | tar -t
### tar -I gzip
echo 1 > f; tar -I gzip -cf a.tgz f; tar -tzf a.tgz; tar --use-compress-program='gzip -9' -cf b.tgz f; gzip -t b.tgz; tar -I /bin/gzip -tf b.tgz
