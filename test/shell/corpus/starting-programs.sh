### stdbuf in a pipe
printf 'a\nb\n' | stdbuf -oL cat | stdbuf -i0 -o0 -e0 tail -1
### stdbuf usage errors
stdbuf echo a; echo "code $?"
stdbuf -oL; echo "code $?"
stdbuf -oX echo a; echo "code $?"
stdbuf -iL cat; echo "code $?"
stdbuf -oL nosuch; echo "code $?"
### ionice and nice for a backup
ionice -c 3 nice -n 19 sh -c 'echo packed; exit 3'; echo "code $?"
ionice -c2 -n7 echo "best effort"
ionice -c nonsense echo a; echo "code $?"
ionice -c3 nosuch; echo "code $?"
### setsid
setsid sh -c 'echo apart; exit 4'; echo "code $?"
setsid -w sh -c 'exit 5'; echo "code $?"
setsid; echo "code $?"
setsid nosuch; echo "code $?"
### fallocate creates a file of a given length
fallocate -l 1M f; stat -c %s f
fallocate -l 10 f; stat -c %s f
fallocate -o 1M -l 1KiB f; stat -c %s f
fallocate -n -l 5M f; stat -c %s f
### fallocate usage errors
fallocate f; echo "code $?"
fallocate -l 10; echo "code $?"
fallocate -l nonsense f; echo "code $?"
fallocate -l 0 f; echo "code $?"
fallocate -l 10 none/f; echo "code $?"
### a script with CRLF line endings
printf '#!/bin/bash\r\necho hi\r\n' > s.sh; printf '#!/usr/bin/env bash\r\necho hi\r\n' > t.sh; chmod +x ?.sh; ./s.sh; echo $?; ./t.sh; echo $?; bash s.sh | od -c | head -1
printf 'set -e\r\ncd .\r\n\r\necho a\r\n' > u.sh; bash u.sh; echo $?; sed -i 's/\r$//' ?.sh; ./s.sh; ./t.sh
### a shebang with a missing interpreter
printf '#!/usr/bin/env nosuch\necho hi\n' > t.sh; chmod +x t.sh; ./t.sh; echo $?; PATH=$PWD:$PATH t.sh 2>&1 | cat; printf '#! /bin/bash -e \nfalse\necho on' > u.sh; chmod +x u.sh; ./u.sh; echo $?
### nice and nohup options
nice -10 echo a; nice --adjustment=5 echo b; nice -n5 sh -c 'exit 3'; echo "code $?"
nice -n x true; echo "code $?"; nice -n 5; echo "code $?"; nice --frob true; echo "code $?"; nohup; echo "code $?"
### small programs reject unknown options
for name in whoami nproc printenv sync; do $name --frob; echo "code $?"; done; whoami a; sync nosuch; nproc --ignore=1000
### a script starts itself again with bash by its path
[ -n "$AGAIN" ] || AGAIN=1 exec /bin/bash "$0" second
echo "$1"; command -v /bin/sh; exec /bin/echo last
