### rotate 3
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  daily
  rotate 3
  create 0640
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done; stat -c %a log/*
### compress with delaycompress
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  weekly
  rotate 2
  compress
  delaycompress
  missingok
  notifempty
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done; turn -f; zcat log/*.gz
### copytruncate
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 1
  copytruncate
  compress
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done
### copy
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  copy
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done
### by size
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  size 10
  rotate 5
}
END
turn; seq 9 >> log/etcd.log; turn; turn
### daily rotation waits a day
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  daily
  rotate 5
  create
}
END
turn; sed -i -E 's/ [0-9]+-[0-9]+-[0-9]+-/ 2020-1-1-/' state; turn; turn
### size units
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  size=1k
  rotate 1
  maxsize 1M
  minsize = 2
}
END
turn; seq 999 >> log/etcd.log; turn
### dateext
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  dateext
  create
}
END
touch log/etcd.log-2020010{1,2,3}; turn -f; turn -f
### a custom dateformat
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  dateext
  dateformat -%Y-%m-%d
  compress
}
END
touch log/etcd.log-2020-01-0{1,2}.gz; turn -f
### olddir
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  olddir old
  createolddir 750
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done; stat -c %a log/old
### a directory that is missing
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  olddir old
}
END
turn -f
### maxage
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 9
  maxage 7
}
END
touch -d '9 days ago' log/etcd.log.2; touch log/etcd.log.1; turn -f
### extension
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  extension .log
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done
### start 0
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  start 0
}
END
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done
### per-log and shared scripts
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/*.log {
  rotate 1
  prerotate
    echo pre \$1
  endscript
  postrotate
    echo post \$1 \$2
  endscript
  firstaction
    echo first \$1
  endscript
  lastaction
    echo last
  endscript
}
END
echo a > log/b.log; turn -f; sed -i '2i sharedscripts' conf; touch log/{b,etcd}.log; turn -f
### a script that fails
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 1
  compress
  postrotate
    false
  endscript
}
END
turn -f; sed -i s/postrotate/prerotate/ conf; echo 1 > log/etcd.log; turn -f
### a script with braces
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 1
  postrotate
    test -f none || { echo \${HOME:+set} && true
  }
  endscript
}
END
turn -f
### a log that is missing
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/none.log $PWD/log/etcd.log {
  rotate 1
}
END
turn -f; sed -i '2i missingok' conf; turn -f
### global settings and includes
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
mkdir conf.d; printf 'rotate 2\ncompress\ninclude %s\n' "$PWD/conf.d" > conf; printf '%s {\n  nocompress\n}\n' "$PWD/log/etcd.log" | tee conf.d/etcd > conf.d/etcd.dpkg-old
for i in 1 2 3 4; do echo $i >> log/etcd.log; turn -f; done; rm -r conf.d
### an unknown directive
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 1
  dayly
}
END
turn -f
### an invalid count
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate many
}
END
turn -f
### a log listed twice
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 1
}
END
cat conf conf > twice; mv twice conf; turn -f
### a directive after the brace, and a comment after a count
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
printf '%s { daily\n rotate 1 # one\n missingok\n}\n' "$PWD/log/*.log" > conf; turn -f; sed -i "s/ # one//" conf; turn -f
### dateext with delaycompress
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 2
  dateext
  compress
  delaycompress
  copytruncate
}
END
echo old > log/etcd.log-20200102; touch log/etcd.log-20200101.gz; turn -f
### an unknown size unit
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  size 10x
  rotate 1
}
END
turn -f
### no old log is kept
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  create
}
END
turn -f
### as a user, on a weekday
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  su $(id -un) $(id -gn)
  weekly 1
  rotate 1
  create 600 $(id -un) $(id -gn)
  noolddir
  nomail
}
END
turn -f; stat -c %a log/etcd.log
### a dry run changes nothing
PATH=$PATH:/usr/sbin; umask 022; mkdir log; seq 3 > log/etcd.log
turn() { logrotate -s state "$@" conf 2>&1 | sed "s/$(date +%Y%m%d)/TODAY/"; echo "${PIPESTATUS[0]}:" $(cd log; find . -type f | sort | sed "s/$(date +%Y%m%d)/TODAY/; s/$(date +%F)/DAY/"); }
trap 'rm -rf state conf log/*-2*' EXIT
cat > conf <<END
$PWD/log/etcd.log {
  rotate 1
}
END
turn -d -f | grep -E '^(considering|rotating log|  log |[01]:)'; ls
