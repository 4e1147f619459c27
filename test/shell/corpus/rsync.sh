### a directory versus its contents
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a s one; rsync -a s/ two; rsync -a s/. three/; rsync -r s/d/ four; stat -c '%n %Y' one/s two two/d/c.db
### verbose output on the first and second run
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
said -avz s/ t; said -avz s/ t; echo x >> s/d/c.db; echo y > s/n; said -avzh s/ t/; said -av s u
### --delete removes extraneous files
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
rsync -a s/ t; rm -r s/d/e s/a.db; said -avn --delete s/ t | sort; said -av --delete s/ t | sort
### excluded files are kept unless --delete-excluded is given
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a s/ t; rm s/b.part; rsync -a --delete --exclude '*.part' s/ t; ls t; rsync -a --delete-excluded --exclude '*.part' --exclude tmp/ s/ t; rsync -a --delete-after s/d/ t/d
### only the snapshots
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a --include '*/' --include '*.db' --exclude '*' s/ t; rsync -am --include='*/' --include='*.db' --exclude='*' s/ u; rsync -a --include='*.db' --exclude='*' s/ v
### patterns with slashes and wildcards
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
for p in /a.db /c.db e/f.log 'd/*' 'd/**' '/*/c.db' '**/e' 'd/***' 'a.db/' '[ab].*' 's/d' '/s/tmp'; do rm -rf t; rsync -a --exclude "$p" s t; echo "$p:" $(cd t; find . -mindepth 2 | sort); done
### lists in files
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
printf '# no\n*.part\n\ntmp\n' > no; rsync -a --exclude-from=no s/ t; printf 'a.db\nd/e/f.log\ntmp\n' > yes; rsync -a --files-from=yes s u; (cd s; find . -name '*.db') | rsync -a --files-from=- s/ v; rsync -a -f '- *.db' --filter='- tmp/' s/ w
### daily copies with --link-dest
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
rsync -a s/ 1; echo x >> s/a.db; said -av --link-dest=../1 s/ 2; rsync -a --delete --link-dest "$PWD/2" s/ 3; stat -c '%n %h' ?/a.db ?/d/c.db; rsync -a --link-dest=../none s/ 4 2>&1 | cut -d: -f1
### a move to the archive
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a --remove-source-files s/ t; find s | sort
### itemized changes
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -ai s/ t; echo x >> s/a.db; chmod 600 s/d/c.db; touch s/tmp/g; rm s/b.part; touch -d 2026-01-02 s; rsync -ai --delete s/ t | sort; rsync -ain s/ t
### equal size and time with different contents
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a s/ t; echo 9 > s/a.db; touch -d 2026-01-02 s/a.db; rsync -a s/ t; cat t/a.db; rsync -aci s/ t; cat t/a.db; echo 8 > s/a.db; rsync -a --size-only s/ t; cat t/a.db; rsync -aI s/ t
### existing files are skipped
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
mkdir t; echo newer > t/a.db; rsync -au s/ t; cat t/a.db; echo mine > t/b.part; touch -d 2020-01-01 t/b.part; rsync -a --ignore-existing s/ t; mkdir u; echo old > u/a.db; rsync -a --existing s/ u
### backups of replaced files
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a s/ t; echo x >> s/a.db; rsync -ab s/ t; echo y >> s/d/c.db; rm s/b.part; rsync -a --delete --backup --backup-dir=../old --exclude '*~' s/ t; echo z >> s/a.db; rsync -ab --suffix=.bak s/a.db t/
### renaming a single file, and relative paths
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync s/a.db x; rsync -a s/a.db y/; rsync -aR s/d/e/f.log z; rsync -aR s/./d/c.db s/a.db w; rsync -a --mkpath s/a.db p/q/r; rsync -a s/a.db s/d/c.db many
### links and directories without -a
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -r s/ t; rsync s u; rsync -rL s/ v; rsync -d s/ w; rsync -a --no-links s/ x
### permissions
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
chmod 600 s/a.db; chmod 700 s/d; rsync -a s/ t; rsync -r s/ u 2>&1; chmod 640 s/a.db; echo x >> s/a.db; rsync s/a.db u/; rsync -a --chmod=D750,F440 s/ v; rsync -a --no-perms --no-o --no-g s/ t; stat -c '%n %a' [tuv]/a.db [tuv]/d
### errors
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
said -a none t; said -a none s/a.db t; said -a s no/such/t; said --nonsense s t | head -1; said -a s/a.db s/d s/b.part; said -a s/a.db no/such
### a file in place of a directory
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
mkdir -p t/a.db/in; echo x > t/d; said -a s/ t | sort; said -a --force s/ t
### options without effect
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -aHAXS --numeric-ids --partial --inplace --bwlimit=9000 --timeout=30 -e 'ssh -p 22' --rsync-path='sudo rsync' --no-compress -q s/ t; rsync -a --max-size=2 s/ u; echo $?
### verbose output for single files
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
said -v s/a.db x; said -av s/a.db s/b.part .; said -avP s/none x; rsync -i s/a.db x; rsync -ti s/a.db x; rsync -ti s/a.db x
### several sources into one mirror
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
mkdir o; echo 6 > o/h; rsync -a s/ o/ t; echo 7 > t/old; rsync -a --delete s/ o/ t; rsync -a --delete s/d s/tmp t/in; rsync -a s/* u/; rsync -a s/d/.. v
### a source that is a link
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
ln -s s l; rsync -a l t; rsync -a l/ u; rsync -a s/new v/; rsync -aL s/new w/; mkdir real; ln -s real to; rsync -a s/d to
### nothing is deleted if a source is missing
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
rsync -a s/ t; said -a --delete none/ t; mkdir empty; rsync -a --delete empty/ t/d; rsync -r --delete --exclude a.db empty/ t
### a symlink whose target has changed
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
rsync -a s/ t; ln -sfn b.part s/new; touch -d 2026-01-02 s; rsync -a s/ t; rm s/new; echo f > s/new; rm s/a.db; ln -s d s/a.db; rsync -a s/ t; ln -s nowhere s/lost; said -aL s/ u | tail -1
### a dry run into a missing directory
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
said() { rsync "$@" 2>&1 | sed -E '/^sent /s/[0-9][0-9,.]*[KM]?/N/g; s/speedup is [0-9.,]+/speedup is N/; s/ at [a-z_]+\.c\(.*| \[[a-z]+=[0-9.]+\]$//'; echo "ends with ${PIPESTATUS[0]}"; }
said -avn s/ t; said -avn s u; rsync -ain s/a.db x; ls
### a whole path
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -aR "$PWD/s/d" t; test -f "t$PWD/s/d/c.db" && echo kept; rm -r t; (cd s; rsync -aR d/e/ ../u); find s -name '*.db' | rsync -av --files-from=- . v | grep db
### names with spaces and asterisks
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
echo 1 > 's/a b'; echo 2 > 's/*'; echo 3 > s/.hidden; echo 4 > s/é; rsync -a --exclude '\*' --exclude 'a b' s/ t; rsync -a --exclude '.*' --exclude={d,tmp} s/ u
### other hard links keep the old contents
mkdir -p s/d/e s/tmp; echo 1 > s/a.db; echo 22 > s/b.part; echo 3 > s/d/c.db; echo 4 > s/d/e/f.log; echo 5 > s/tmp/g; ln -s a.db s/new; find s -exec touch -h -d 2026-01-02 {} +
rsync -a s/ t; cp -al t kept; echo x >> s/a.db; rsync -a s/ t; cat kept/a.db
