### by name and type
mkdir -p a/b; touch a/x.db a/b/y.db a/b/z.txt
find . -name '*.db' | sort; find a -type d | sort; find a -iname 'Y*'
### by age
touch -d '10 days ago' old.db; touch -d '2 hours ago' fresh.db
find . -name '*.db' -mtime +7; find . -name '*.db' -mtime -1; find . -name '*.db' -mmin +60 | sort
### newer than a file
touch -d 2026-01-01 a; touch -d 2026-01-02 mark; touch -d 2026-01-03 c
find . -name '[a-z]' -newer mark; find . -name '[a-z]' ! -newer mark
### newer than a date
touch -d 2026-01-01 a; touch -d 2026-01-03 c
find . -name '[a-z]' -newermt 2026-01-02
### by size
head -c 3000 /dev/zero > big; head -c 10 /dev/zero > small; : > empty
find . -size +1k -name '[a-z]*' ! -name script.sh | sort; find . -empty; find . -size -20c -name 's*l'
### -delete
touch -d '40 days ago' a.log; touch b.log
find . -name '*.log' -mtime +30 -print -delete; ls
### -exec for each file
touch a.db b.db
find . -name '*.db' -exec echo found {} \; | sort
find . -name '*.db' -exec echo all {} + | wc -l
### -maxdepth and -mindepth
mkdir -p a/b/c
find a -maxdepth 1 | sort; find a -mindepth 2 | sort
### -prune
mkdir -p keep skip; touch keep/f skip/f
find . -path ./skip -prune -o -type f -name f -print
find . -type f -name f -not -path './skip/*'
### or, and, not
touch a.db b.txt c.log
find . \( -name '*.db' -o -name '*.txt' \) | sort
find . -type f ! -name '*.sh' ! -name '*.log' | sort
### by mode
touch a b; chmod 600 a; chmod 755 b
find . -perm 600; find . -perm -u+x -type f; find . -type f -perm /111
### -printf
echo abc > f; touch -d '2026-01-02 03:04:05' f
find . -name f -printf '%f %s %p %TY-%Tm-%Td %m\n'
### the newest file
for d in 1 3 2; do touch -d "2026-01-0$d" "snap$d.db"; done
find . -name 'snap*.db' -printf '%T@ %p\n' | sort -n | tail -n 1 | cut -d' ' -f2
### names with spaces in a loop
touch 'a b.db' c.db
find . -name '*.db' -print0 | sort -z | while IFS= read -r -d '' f; do echo "<${f#./}>"; done
### -exec with a shell
touch a.txt b.txt
find . -name '*.txt' -exec sh -c 'for f; do mv "$f" "${f%.txt}.md"; done' sh {} +
ls
### a directory that is missing
find none; echo "code $?"
find none -name x 2> /dev/null || echo missing
### links
mkdir d; touch d/f; ln -s d l; ln -s none broken
find . -type l | sort; find l; find -L l | sort; find . -xtype l
### by a regular expression
touch snap-1.db snap-x.db
find . -regex '.*/snap-[0-9]+\.db'
find . -regextype posix-extended -regex '.*-(1|x)\.db' | sort
### an unknown test
find . -nosuch; echo "code $?"
### -exec without a terminator
find . -exec echo {}; echo "code $?"
### -quit stops at the first match
touch a.db b.db
find . -name '*.db' -print -quit | wc -l
### counting by extension
touch a.db b.db c.txt
find . -type f | sed 's/.*\.//' | sort | uniq -c
### empty directories
mkdir -p a/b c; touch c/f
find . -mindepth 1 -type d -empty; find . -type d -empty -delete; find . -type d | sort
### find by type, size and links
mkdir -p d/e; head -c 2000 /dev/zero > d/big; echo a > d/small; : > d/none; ln -s small d/l; ln -s gone d/br; ln d/small d/hard
find d -type f -size +1k | sort; find d -size 0 -type f; find d -size -2k -type f | sort; find d -size 2000c; find d -size 1b -type f | sort; find d -xtype l; find d -xtype f | sort; find -L d -type l; find d -type f,l | sort; find d -links 2 -type f | sort; find d -samefile d/small | sort; find d -lname 'sm*'; find d -type x; echo "code $?"; find d -size 1x; echo "code $?"; find d -empty | sort
### find by time
mkdir d; touch -d '10 days ago' d/old; touch -d '2 hours ago' d/new; touch -d 2026-01-05 d/dated; touch d/ref
find d -type f -mtime +7 | sort; find d -type f -mmin -60 | sort; find d -mtime 0 -type f | sort; find d -newer d/new -type f; find d -type f ! -newer d/old | sort; find d -type f -newermt 2026-01-04 ! -newermt 2026-01-06; find d -newermt nonsense; echo "code $?"; find d -mtime x; echo "code $?"; find d -type f -mmin +100 -mmin -200; find d -daystart -mtime -1 -type f | sort
### find -printf formats
mkdir -p d/e; printf abc > d/e/f; touch -d '2026-01-02 03:04:05' d/e/f; chmod 640 d/e/f; ln -s f d/e/l
find d -name f -printf '%p|%f|%h|%s|%m|%M|%y|%d|%P|%H|%u|%g|%U|%n\n'; find d -name f -printf '%TY-%Tm-%Td %TH:%TM %T@ %T+ %t\n'; find d -type l -printf '%l %Y %y\n'; find d -printf '%5s|%-6f|\n' | grep f; find d -name f -printf '%%\t\101\n'; find d/e/f -printf '%h %f %P.\n'; find d -maxdepth 0 -printf '%f %h\n'; find d -name f -printf '%TF %TT %Ta %Tb\n'; find d -name f -printf '%q' ; echo
### find runs commands
mkdir d; touch d/a d/b 'd/c d'
find d -type f -exec basename {} \; | sort; find d -type f -exec ls {} + | sort; find d -type f -exec sh -c 'echo "[$1]"' _ {} \; | sort; find d -name a -exec false {} \; -print; find d -name a -exec true {} \; -print; find d -name a -execdir echo {} \;; find d -type f -exec false {} +; echo "code $?"; find d -name a -exec nosuch {} \;; echo "code $?"; find d -exec echo; echo "code $?"; find d -name a -exec echo x{}y {} \;
### find prunes and deletes
mkdir -p d/.git/x d/src d/tmp; touch d/.git/c d/src/a.ts d/src/b.js d/tmp/t
find d -path d/.git -prune -o -type f -print | sort; find d -name .git -prune -o -name tmp -prune -o -type f -print | sort; find d \( -name '*.ts' -o -name '*.js' \) ! -name 'b*' | sort; find d -not -path '*/.git*' | sort; find d -mindepth 1 -maxdepth 1 -type d | sort; find d/tmp -type f -delete; find d -name tmp -delete; find d -name src -delete; echo "code $?"; find d -regex '.*\.\(ts\|js\)' | sort; find d -regextype posix-extended -regex '.*\.(ts|js)' | sort; find d -iname 'A.TS'; find d -print -quit; find d -wholename 'd/s*' | sort; find d -depth -path 'd/src*' | sort
### find errors
find none; echo "code $?"; find . -nosuch; echo "code $?"; find . -name; echo "code $?"; find . -maxdepth x; echo "code $?"; find . '(' -name a; echo "code $?"; touch a b; find . -name a b; echo "code $?"; find . -name a -o; echo "code $?"; find . -type f -maxdepth 1 | sort; find . ! ; echo "code $?"; find . -name a ')' ; echo "code $?"; find . -perm 9; echo "code $?"
### find and modes
touch a b c; chmod 600 a; chmod 755 b; chmod 4644 c
find . -type f -perm 600; find . -type f -perm -u+x; find . -type f -perm /111; find . -perm -4000; find . -type f -executable; find . -type f ! -perm -o=r; find . -type f -perm u=rw; find . -user root -name a
### find and xargs
touch a 'b c' d; find . -type f -name '[abd]*' -print0 | sort -z | xargs -0 -n1 echo; find . -name '[ab]*' -print0 | xargs -0 ls | sort; find . -type f -name d | xargs -I{} echo 'got {}'
### deleting old files
mkdir -p b/x; for i in 1 5 10 40; do touch -d "$i days ago" "b/snap-$i.db"; done; touch b/x/new
find b -name '*.db' -mtime +7 -delete; find b -type f | sort; find b -name '*.db' -mtime +3 -exec rm -v {} +; find b -maxdepth 1 -name 'snap-*' | wc -l; find b -type d -empty; find b/x -type f -exec mv {} b \; ; find b -type d -empty -delete; find b | sort; find b -name '*.db' -printf '%f\n' -exec cp {} {}.bak \; ; ls b
### sizes by find
mkdir d; head -c 3000000 /dev/zero > d/big; echo a > d/small; find d -type f -size +1M; find d -type f -size -1M; find d -type f -size -2k -printf '%s %f\n'; find d -type f -printf '%s\n' | paste -sd+ | bc; find d -type f -exec du -b {} + | sort -n | tail -n1 | cut -f2; find d -type f | xargs wc -c | tail -n1; find d -type f -exec stat -c '%s %n' {} \; | sort -n
### find and shells
mkdir d; touch d/a.txt d/b.txt; find d -name '*.txt' | while read -r f; do mv "$f" "${f%.txt}.md"; done; ls d; find d -type f -print0 | while IFS= read -r -d '' f; do echo "<$f>"; done | sort; for f in $(find d -name '*.md' | sort); do basename "$f" .md; done; find d -type f -exec bash -c 'for f; do echo "${f##*/}"; done' _ {} + | sort; find d -type f -name 'a*' -ok echo {} \; < /dev/null; echo "code $?"; find d -type f -exec grep -l x {} +; echo "code $?"; find d -type f -exec chmod 600 {} + -exec stat -c %a {} \; | sort -u
