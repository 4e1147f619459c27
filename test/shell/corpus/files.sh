### directories made and removed
mkdir a; mkdir a; echo "code $?"
mkdir -p x/y/z; rmdir x/y/z; rmdir x; echo "code $?"
mkdir p/q; echo "code $?"
### copies
echo 1 > a; cp a b; mkdir d; cp a b d/; cp -r d e; find . -type f | sort
### a directory copied without -r
mkdir d; cp d e; echo "code $?"
### a copy into an existing directory
mkdir -p src dst; echo 1 > src/f
cp -r src dst; cp -r src/. dst; find dst | sort
### moved and renamed
echo 1 > a; mkdir d; mv a b; mv b d/; ls d; mv d e; ls e
mv none x; echo "code $?"
### many files renamed
touch a.txt b.txt
for f in *.txt; do mv -- "$f" "${f%.txt}.md"; done; ls
### a directory renamed with a date
mkdir data; echo x > data/f
mv data "data.$(date -d 2026-01-02 +%Y%m%d)"; ls
### rm
touch a b; rm a; rm none; echo "code $?"; rm -f none; echo "code $?"
mkdir d; rm d; rm -r d; ls
### rmdir on a non-empty directory
mkdir d; touch d/f; rmdir d; echo "code $?"
### touch -d
touch -d '2026-01-02 03:04:05' f
stat -c %Y f; date -r f '+%F %T'; touch -t 202512312359 f; date -r f +%F
touch -r f g; [ f -nt g ] || [ g -nt f ] || echo "same time"
### modes
touch f; chmod 640 f; stat -c '%a %A' f
chmod u+x,g-r,o=r f; stat -c %a f
chmod 755 f; chmod -x f; stat -c %a f
mkdir d; chmod 700 d; stat -c '%a %F' d
### umask
umask 077; touch f; mkdir d; stat -c %a f d
umask; umask 022; umask -S
### an invalid mode
touch f; chmod 999 f; echo "code $?"; chmod 644 none; echo "code $?"
### links
echo x > f; ln -s f l; ln f h; readlink l; cat l; stat -c %h f
ln -s f l; echo "code $?"; ln -sf g l; readlink l
### a link to the newest version
mkdir v1 v2; ln -sfn v1 current; ln -sfn v2 current; readlink current; ls
### sizes
head -c 2048 /dev/zero > f
stat -c %s f; wc -c < f; du -b f | cut -f1; ls -l f | awk '{print $5}'
### growing and truncating a file
truncate -s 10K f; stat -c %s f; truncate -s 5 f; wc -c < f
fallocate -l 100 g 2> /dev/null || truncate -s 100 g; wc -c < g
### dd
dd if=/dev/zero of=f bs=1k count=3 2> /dev/null; wc -c < f
echo abcdef | dd bs=1 skip=2 count=3 2> /dev/null; echo
### ls sorted by time
touch -d 2026-01-01 old; touch -d 2026-02-01 new; touch -d 2026-01-15 mid
ls -t *[wd]; ls -tr *[wd]; ls -1t *[wd] | head -n 1
### ls -A and -F
mkdir d; touch .h f; ln -s f l
ls; ls -A; ls -F; ls -d */; ls -a | head -n 2
### ls with missing and multiple operands
mkdir d; touch d/x f
ls none f; echo "code $?"
ls d f; ls -R d
### install
echo '#!/bin/sh' > s
install -m 755 s bin; install -d -m 750 etc/app; stat -c '%a %n' bin etc/app
### temporary files
t=$(mktemp); [ -f "$t" ] && stat -c %a "$t"; rm "$t"
d=$(mktemp -d ./work.XXXX); echo "${#d}"; rmdir "$d"
### names that begin with a dash
touch -- -x; ls; rm ./-x; ls
### names with spaces and newlines
touch 'a b' $'c\nd'
ls | wc -l; for f in *; do printf '[%q]' "$f"; done; echo
### a copy that keeps times
touch -d 2026-01-02 f; cp -p f g; cp f h; date -r g +%F; [ h -nt g ] && echo "h is new"
### only newer files are copied
echo old > a; echo new > b; touch -d 2026-01-01 a; touch -d 2026-01-02 b
cp -u a b; cat b; cp -u b a; cat a
### cp -n and mv -n do not overwrite
echo 1 > a; echo 2 > b; cp -n a b 2> /dev/null; cat b; mv -n a b 2> /dev/null; cat b
### a backup before writing
echo 1 > a; echo 2 > b; cp --backup=simple a b; cat b b~
### verbose output
echo 1 > a; cp -v a b; mv -v b c; mkdir -pv x/y; rm -v c; rm -rv x; ln -sv a l
### stat formats
echo abc > f; touch -d '2026-01-02 03:04:05' f; chmod 600 f
stat -c '%n %s %a %F %y' f; stat --printf '%s\n' f; stat none; echo "code $?"
### file type detection
mkdir d; : > empty; echo text > t; printf '#!/bin/sh\n' > s
file d empty t
### cd and back
mkdir -p a/b; cd a/b; basename "$PWD"; cd ..; basename "$PWD"; cd - > /dev/null; basename "$OLDPWD"
cd none; echo "code $?"; cd; [ "$PWD" = "$HOME" ] && echo home
### pushd and popd
mkdir a b; pushd a > /dev/null; pushd ../b > /dev/null; dirs -p | wc -l; popd > /dev/null; basename "$PWD"; popd > /dev/null; popd; echo "code $?"
### the script's own directory
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[ "$here" = "$HOME" ] && echo found
### sizes of directories
mkdir d; head -c 5000 /dev/zero > d/a; head -c 100 /dev/zero > d/b
du -sb --apparent-size d/a d/b | awk '{s += $1} END {print s}'
### a tree copied with tar
mkdir -p src/sub dst; echo 1 > src/sub/f
tar -C src -cf - . | tar -C dst -xf -; cat dst/sub/f
### cp options
mkdir d; echo a > a; echo b > b
cp a b d; ls d; cp a b c; echo "code $?"; cp a; echo "code $?"; cp; echo "code $?"; cp d e; echo "code $?"; cp -r d e; ls e; cp -r d e; ls e e/d; cp none x; echo "code $?"; cp a a; echo "code $?"
cp -t d a; cp -T a d; echo "code $?"; cp -n a b; cat b; cp -v a b; cp -rv d f; cp a none/x; echo "code $?"; cp a none/; echo "code $?"; cp -r d b; echo "code $?"; cp -r d d/in; echo "code $?"; rm -rf d/in; cp -x2 a b; cp a d/; cp -t none a; cp a d c d2
### cp preserves the requested attributes
echo a > a; chmod 755 a; touch -d 2026-01-01 a; ln -s a l
cp a b; stat -c '%a' b; cp -p a c; stat -c '%a %y' c; cp -a l m; readlink m; cp l n; stat -c %F n; cp -P l o; cp -d l p; stat -c %F o p
mkdir -p x/y; echo 1 > x/y/f; cp --parents x/y/f m2; echo "code $?"; mkdir out; cp --parents x/y/f out; find out | sort; cp -r x/. out; find out | sort; cp a /dev/null; echo "code $?"
### cp and mv with backups
echo 1 > a; echo 2 > b; cp -b a b; ls; cp --backup=numbered a b; cp -v --backup=t a b; ls; mv -b -S .old a b; ls; cat b.old
### mv options
mkdir d e; echo a > a; echo b > b; touch d/x e/x
mv a b d; ls d; mv none d; echo "code $?"; mv d/a d/b .; mv -n a b; cat b; mv -v a c; mv d e; ls e; mv e/d e/x; echo "code $?"; mv e e/d; echo "code $?"; mv b c none; echo "code $?"; mv b; echo "code $?"; mv -t e b c; ls e; mv; mv e/b e/b; ln -s e/b l; mv l k; readlink k; mv -T k e; echo "code $?"; mv e/b nodir/; mv -f e/b z; ls
### links of all kinds
echo a > a; mkdir d
ln a b; stat -c %h a; ln -s a l; ln -s a l; echo "code $?"; ln -sf b l; readlink l; ln -s ../a d/; readlink d/a; ln -sfn d cur; ln -sfn a cur; readlink cur; ln -sr a d/rel; readlink d/rel; ln none x; echo "code $?"; ln d x; echo "code $?"; ln; ln -sv a v; ln -v a w; ln -s a b d; echo "code $?"; ln -s "$PWD/a" abs; readlink abs; cat abs; ls -l abs | sed 's/.* abs/abs/'; rm abs
### rm options
mkdir -p d/e; touch a b d/e/g; ln -s d l
rm a none; echo "code $?"; rm -f none; echo "code $?"; rm d; echo "code $?"; rm -d d; echo "code $?"; rm -v b; rm l; ls; rm -rv d; rm; echo "code $?"; rm -f; echo "code $?"; rm -r .; echo "code $?"; rm -q x; mkdir -p x/y; rmdir x; echo "code $?"; rmdir -pv x/y; rmdir none; touch f; rmdir f; echo y | rm -i f; ls
### chmod with symbolic modes
touch f; mkdir -p d/e
for m in 600 u+x go=r a-w +x u=rw,go= o=u ug+rw g=u-w a=rX 4755 u-s -x =r; do chmod $m f; stat -c "$m %a" f; done
chmod -R 700 d; stat -c %a d d/e; chmod -v 644 f; chmod -v 600 f; chmod -c 600 f; chmod 2755 d; chmod 755 d; stat -c %a d; chmod u+q f; echo "code $?"; chmod; echo "code $?"; chmod 644; echo "code $?"; chmod --reference=d f; stat -c %a f; chmod -R u+w,a+X d; stat -c %a d/e; chmod -w f; stat -c %a f; chmod -f 600 none; echo "code $?"
### mkdir options
mkdir a a; echo "code $?"; mkdir a/b/c; echo "code $?"; mkdir -p a/b/c a/b/c; mkdir -pv x/y/z x/w; mkdir -m 700 m; mkdir -m u=rwx,go= n; stat -c %a m n; mkdir; echo "code $?"; touch f; mkdir -p f/g; echo "code $?"; mkdir f; mkdir -p f; echo "code $?"; mkdir -m 999 q; mkdir -m 1777 t; stat -c %a t
### mktemp options
t=$(mktemp -d); case $t in /tmp/tmp.??????????) echo ok;; *) echo "$t";; esac; rmdir "$t"
t=$(mktemp x.XXX.log); echo "${#t}"; rm "$t"; t=$(mktemp --suffix=.db x.XXXXXX); echo "${t##*.}"; rm "$t"; t=$(mktemp -t a.XXXX); dirname "$t"; rm "$t"; t=$(mktemp -p . b.XXXX); echo "${#t}"; rm "$t"; mktemp xX; echo "code $?"; mktemp none/a.XXX; echo "code $?"; mktemp a b; echo "code $?"; mktemp -u x.XXXX | wc -c; mktemp --tmpdir=. | wc -c; rm -f tmp.*
### touch options
touch -d '2026-01-02 03:04' a; touch -r a b; stat -c %y b; touch -c none; touch -t 202601020304.05 c; stat -c %Y c; touch; echo "code $?"; touch none/x; echo "code $?"; touch -d nonsense a; echo "code $?"; touch -r none a; echo "code $?"; touch -m -d @0 a; stat -c %Y a
### du options
mkdir -p d/e; head -c 5000 /dev/zero > d/a; head -c 100 /dev/zero > d/e/b
du -b d/a; du -sh --apparent-size d/a; du -ab d/e/b; du none; echo "code $?"; du -bc d/a d/e/b; du -s -d 1 d; echo "code $?"; du -sk d/a | cut -f2; du -h -d0 d | cut -f2; du d | cut -f2; du -a d | cut -f2 | sort; du -d x; echo "code $?"; du --max-depth=1 d | cut -f2; du -B1 --apparent-size d/a; du -m d/a; du -BM --apparent-size d/a
### file detects many types
echo '#!/bin/bash' > s; printf '#!/usr/bin/env python3\n' > p; echo '{"a": 1}' > j; printf 'no end' > n; printf 'a\r\n' > c; printf 'ä\n' > u; printf '\0\1\2' > b; ln -s s l; ln -s x br; echo a | gzip > g.gz
file s p j n c u b l br none; file -b j; file --mime-type s j b; file -i u
### tee appends and reports errors
echo a | tee x; echo b | tee -a x y; cat x; echo c | tee none/x; echo "code $?"; echo d | tee -q; echo "code $?"
### switching to a new release
mkdir -p releases/1 releases/2; echo 1 > releases/1/v; echo 2 > releases/2/v
ln -sfn releases/1 current; cat current/v; ln -sfn releases/2 current; cat current/v; readlink current; basename "$(readlink -f current)"; [ -L current ] && echo link; rm current; ls releases
### a backup is rotated
for i in 1 2 3; do echo $i > snap.db; [ -e snap.db.1 ] && mv snap.db.1 snap.db.2; cp -p snap.db snap.db.1; done; head snap.db*; cmp snap.db snap.db.1 && echo same
### an atomic file update
t=$(mktemp ./conf.XXXXXX); echo 'a: 1' > "$t"; chmod 644 "$t"; mv -f "$t" conf; stat -c '%a %s' conf; cat conf
### install sets modes
echo x > f; install -m 600 f g; stat -c %a g; install -d -m 750 d/e; stat -c %a d/e; install -D f p/q/f; ls p/q; install f d; stat -c %a d/f; install none d; echo "code $?"; install; echo "code $?"; install -v -m 644 f h; install -m 9 f g; echo "code $?"
### truncate and dd
truncate -s 10 f; stat -c %s f; truncate -s +5 f; stat -c %s f; truncate -s 1K f; stat -c %s f; truncate -s 0 f; wc -c f; truncate; echo "code $?"; truncate -s x f; echo "code $?"; truncate -s -2 f; truncate f; echo "code $?"
dd if=/dev/zero of=z bs=1k count=3 2> /dev/null; stat -c %s z; dd if=/dev/zero of=z bs=1k count=1 status=none; stat -c %s z; echo abcdef | dd bs=1 skip=2 count=3 2> /dev/null; echo; dd if=none; echo "code $?"; echo abc > w; printf X | dd of=w bs=1 seek=1 conv=notrunc status=none; cat w
### ls options
mkdir d; echo a > d/a; touch d/.h 'd/b c'; ln -s a d/l; chmod 755 d/a; touch -d 2026-01-01 d/a
ls d; ls -a d; ls -A d; ls -F d; ls -p d; ls -d d; ls -1 d | wc -l; ls none; echo "code $?"; ls -l d/a | cut -c1-10; ls -lh d/a | awk '{print $5}'; ls -r d; ls d/a d; ls -Q d; ls -R d; ls -lt d | tail -n1 | awk '{print $NF}'; ls -x2; ls -l --time-style=+%F d/a | awk '{print $6}'; ls -l --time-style=long-iso d/a | awk '{print $6, $7}'; ls -m d; ls -s d/a; ls -v d; ls -tr d/a d/l; ls --group-directories-first; ls -ln d/a | awk '{print $3}'; ls -lG d/a | wc -w; ls -X d; ls --ignore='b*' d
### stat options
echo abc > f; chmod 640 f; touch -d '2026-01-02 03:04:05' f; ln -s f l
stat -c '%n %s %a %A %U:%G %F %h' f l; stat -c '%y|%Y' f; stat -L -c %s l; stat --format=%N l f; stat --printf '%n\t%s\n' f; stat -c %s none; echo "code $?"; stat; echo "code $?"; stat -c '%10s|%-6a|' f; stat -x; echo "code $?"; stat -c '%f %t %B' f
### copies with braces and globs
echo conf > etcd.yaml; cp etcd.yaml{,.bak}; ls; mkdir old; mv *.bak old/; ls old; cp -r old/. new; ls new; mkdir -p a/{b,c}/d; cp -a a z; find z | sort; cp -r a/* .; ls; cp -ar a/b z/; cp old/* new; ls new
### names with blanks and quotes
touch 'a b' "it's" '-x' '*'; ls; rm -- -x; rm ./'*'; cp 'a b' 'c d'; mv "it's" its; rm -v 'c d'; cp "no'ne" x; rm 'no ne'; mv 'no"ne' x; ls 'no ne'; cat "no ne"; mkdir 'a b'; stat 'no ne'; touch 'no ne/x'; chmod 600 'no ne'; du 'no ne'; head 'no ne'; ls -1
### permissions kept and changed
umask 022; echo k > key; chmod 600 key; cp key copy; stat -c %a copy; cp -p key kept; stat -c %a kept; cp --preserve=mode key m; stat -c %a m; cp --no-preserve=mode key n; stat -c %a n; mv key moved; stat -c %a moved; cat moved > plain; stat -c %a plain; install -m 640 moved i; stat -c %a i; echo x >> moved; stat -c %a moved; chmod a=r,u+w n; stat -c '%a %A' n; mkdir -m 700 d; cp -r d e; stat -c %a e
### a directory is emptied
mkdir -p data/member/{snap,wal}; touch data/member/{snap/db,wal/0.wal} data/.lock; rm -rf data/member; ls -A data; rm -rf data/* ; ls -A data; rm -rf data/.[!.]*; ls -A data | wc -l; rmdir data && echo gone; rm -r none/*; echo "code $?"; rm -rf none/*; echo "code $?"
### relative paths and the working directory
mkdir -p a/b; cd a/b; pwd; ls ../..; cd - > /dev/null; test -d a/b && echo yes; [ -s script.sh ] && echo full; basename "$PWD" | wc -w; ls -d */; ls -d a/*/ ; ls -la a | awk 'NR==2 {print $1, $NF}'
### df, free and uname produce output
df -h / | tail -n +2 | wc -l; df -P . | awk 'NR==2 {print NF}'; df --output=pcent / | tail -n1 | grep -c %; uname -s; uname | tr A-Z a-z
### df by columns
df --output=pcent / | tail -n1 | tr -dc '0-9%' | grep -c '%'; df --output=avail -B1 . | head -n1 | tr -d ' '; df --output=size,used,pcent / | awk 'NR==1 {print $1, $2, $3}'; df -h . | awk 'NR==1 {print $2, $4, $5}'; df -P . | awk 'NR==1 {print $2, $5}'; df -BM / | awk 'NR==1 {print $2}'; df none; echo "code $?"; df --output=nosuch; echo "code $?"; use=$(df -P / | awk 'NR==2 {sub("%", "", $5); print $5}'); [ "$use" -ge 0 ] && echo number; df -T / | awk 'NR==1 {print $2}'; df -i / | awk 'NR==1 {print $2, $5}'
### interactive prompts with -i
echo a > s; echo b > u; yes | cp -i s u; cat u; echo n | mv -i s u; echo "code $?"; ls; echo y | mv -i s u; ls; mkdir d; touch d/1; yes | rm -ri d; ls; touch a b c e; echo y | rm -I a b c e; ls; echo n | rm -i u; echo y | ln -si u l; readlink l
### backup names by braces and by --suffix
echo 1 > f; cp f{,.$(date -d 2026-01-02 +%F)}; ls; cp --suffix=.bak -b f f2; echo 2 > g; cp -S .bak g f; ls; cat f.bak; VERSION_CONTROL=numbered cp -b g f; ls
### dangling symlinks
ln -s gone x; cat x; cp x y; echo "code $?"; find . -xtype l; test -L x && echo link; [ -e x ] || echo broken; chmod 600 x; echo "code $?"; ls; readlink -f x | sed 's,.*/,,'; touch x; ls; rm x; ls
### reading a directory, and writing to a missing one
mkdir d; sort d; cut -c1 d; head d; wc -l d; nl d; paste d; cp f d/e/f; echo "code $?"; tee d < /dev/null; echo "code $?"; base64 d; cat d; comm d d; split d; diff d none; echo "code $?"; truncate -s 0 d; echo "code $?"; mktemp d/none/XXX
### cd through symlinks
mkdir -p a/b; ln -s a/b l; cd l; basename "$PWD"; basename "$(pwd -P)"; cd ..; ls; cd nope || echo $?; cd -P l; cd ..; basename $PWD; CDPATH= cd "" && echo ok
### copying and moving a data directory
mkdir -p s/m; echo 1 > s/m/db; cp -a s t; cp -a s t; cp -r s/. u; mv s/m s/m.bak-$(date +%Y -d @0); mv -f t/s t/m; cp -al u v; ln -sr u/m/db link; readlink link; ln -sfT u cur; mv -T u w; cp -b w/m/db v/x; cp -b w/m/db v/x; mv -vt v link; rmdir -p --ignore-fail-on-non-empty s/m.bak-1970; rm -rf -- "${d:-t}"/*; unlink cur; find . | sort
unlink none; unlink w
### free space with stat -f
stat -f -c '%n %l' .; [ $(( $(stat -f --format='%a*%S' .) )) -gt 0 ] && echo room; stat -f . | sed 's/[0-9]\+ *//g; /ID:/d'; stat -ft . | wc -w; stat -f none; echo $?
### a key is shredded
echo secret > k.pem; shred -u k.pem; ls k.pem; echo 12345 > a; shred -z -n1 -x a; od -An -c a; shred -vfz -n 2 -u a; shred none; echo $?
mkdir d; echo secret > d/key; ln d/key twin; shred -n 1 d/key; wc -c < twin; grep -c secret twin; shred -v -n0 --remove d/key; wc -c < twin; shred d; shred; shred -n x twin; echo $?
echo abcdef > b; shred -n0 -z -s 2 b; od -An -c b; shred -v --remove=unlink -n0 b; : > e; shred -v e
### du counts a repeated file once
mkdir d; head -c 10000 /dev/zero > d/f; du -cb d/f d/f; du -clb d/f d/f
### an empty name is not the current directory
mkdir d; echo x > a; echo x > d/b
try() { "$@" > /dev/null 2>&1 < /dev/null; echo "$* $?"; }
try find "$DIR" -type f -delete; try rm -rf "$DIR"; try rm "$DIR"; try rmdir "$DIR"
try mv a "$DIR"; try cp a "$DIR"; try cp -r "$DIR" copy; try install a "$DIR"; try ln -s a "$DIR"
try mkdir -p "$DIR"; try touch "$DIR"; try chmod -R 700 "$DIR"; try gzip -r "$DIR"; try tar -cf /dev/null "$DIR"
try ls "$DIR"; try stat "$DIR"; try du -s "$DIR"; try df "$DIR"; try grep -r x "$DIR"; try sed -i s/x/y/ "$DIR"
try diff -r "$DIR" d; try sha256sum "$DIR"; try wc "$DIR"; try flock "$DIR" true
find "$DIR" -name a; cat "$DIR"
### dd truncates its output unless conv=notrunc is given
for name in cut kept; do printf 0123456789 > $name; done
printf ab | dd of=cut bs=1 seek=2 status=none
printf ab | dd of=kept bs=4 seek=2 oflag=seek_bytes conv=notrunc status=none
printf cd | dd of=kept oflag=append conv=notrunc status=noxfer
dd if=kept bs=4096 skip=1 count=3 iflag=skip_bytes,count_bytes status=none; echo
printf abc | dd bs=8 conv=sync status=none | wc -c
dd if=kept of=missing conv=nocreat; truncate -s 1m large; stat -c %s large
### lengths that no file can have
touch f; for size in 99999999999999999999 /0 %0; do truncate -s $size f 2> /dev/null; echo "code $?"; done
truncate -s /0 f; fallocate -l 99999999999999999999 f 2> /dev/null; echo "code $?"
dd if=/dev/null of=f bs=1 seek=99999999999999999999 2> /dev/null; echo "code $?"; wc -c f
### cmp -s is silent about a missing file
touch a; cmp -s a missing; echo $?
### columns of ls are as wide as their longest names
mkdir d; cd d; touch a bb ccc etcd-snapshot-2026-12-29.db member.log wal x y kube-apiserver.yaml z
for width in 10 30 47 48 60 80 200; do ls -C -w $width | expand; ls -x -w $width | expand; done
### a link with a trailing slash is its directory
mkdir d into stripped; echo x > d/f; ln -s d link; ln -s d/f file
cp -r link/ a; cp -a link/ b; cp -r link c; cp -r link/ into; cp -r --strip-trailing-slashes link/ stripped
stat -c '%n %F' a a/f b c into/link stripped/link
cp -r file/ e; cp -P link/ e; du -a link/ | cut -f2
