### common algorithms
echo hello > f
md5sum f; sha1sum f; sha256sum f | cut -c1-16; sha512sum f | cut -c1-16; cksum f
### written and checked
echo hello > a; echo world > b; sha256sum a b > sums
sha256sum -c sums; sha256sum -c --quiet sums; sha256sum --status -c sums; echo "code $?"
### a changed file is found
echo hello > a; sha256sum a > sums; echo changed > a
sha256sum -c sums; echo "code $?"
sha256sum -c --status sums || echo "not the same"
### a missing file is found
echo hello > a; sha256sum a > sums; rm a
sha256sum -c sums; echo "code $?"
sha256sum -c --ignore-missing sums; echo "code $?"
### from input
printf hello | sha256sum
printf hello | md5sum | awk '{print $1}'
### two files compared by checksum
echo a > x; cp x y
if [ "$(sha256sum < x)" = "$(sha256sum < y)" ]; then echo same; fi
### an invalid checksum file
echo junk > sums; sha256sum -c sums; echo "code $?"
### a whole directory
mkdir -p d/e; echo 1 > d/a; echo 2 > d/e/b
(cd d && find . -type f -print0 | sort -z | xargs -0 sha256sum) > sums
(cd d && sha256sum -c) < sums
### a checksum from a download page
echo program > etcd.tar.gz
want=$(sha256sum etcd.tar.gz | cut -d' ' -f1)
echo "$want  etcd.tar.gz" | sha256sum -c -
other=$(sha256sum < /dev/null | cut -d' ' -f1)
echo "$other  etcd.tar.gz" | sha256sum -c -; echo "code $?"
### a missing file
sha256sum none; echo "code $?"
### checking only selected lines
echo 1 > a; echo 2 > b; sha256sum a b > SHA256SUMS; rm b
grep ' a$' SHA256SUMS | sha256sum -c
### the BSD format
echo hello > f; md5sum --tag f; md5sum --tag f | md5sum -c
### by openssl
echo hello > f; openssl dgst -sha256 f; openssl dgst -sha256 -r f | cut -c1-8
### less common algorithms
echo hello > f; printf 'a\0b' > g; : > e
sha224sum f; sha384sum f; b2sum f; cksum f g e; cksum < f; sum f g e; sum -s f; sum < f; cksum none; sum none; echo "code $?"
### warnings about a checksum file
echo hello > a; echo world > b; md5sum a b > s; echo junk >> s
md5sum -c s; echo "code $?"; md5sum -c --strict s; echo "code $?"; md5sum -c -w s; md5sum -c --quiet s; echo more >> s; md5sum -c s
rm a; echo x > b; md5sum -c s; echo "code $?"; md5sum -c --status s; echo "code $?"; md5sum -c --quiet s; md5sum -c none; mkdir d; md5sum -c d; md5sum d
### incompatible options
: > a; for o in --quiet --status --strict -w --ignore-missing '-c --tag' '-c -b' '-z -c' -x --none; do sha256sum $o a; echo "code $?"; done
### a name with a backslash
printf y > 'c\d'; md5sum c* > s; cat s; md5sum -c s
### names with special characters
printf x > 'a
b'; printf z > 'with space'
md5sum a* w* > s; cat s; md5sum -c s; md5sum -z w*| tr '\0' '\n'
### other checksum file formats
echo hello > f; sum=$(md5sum < f | cut -d' ' -f1)
echo "$sum *f" | md5sum -c; echo "${sum^^}  f" | md5sum -c; echo "$sum f" | md5sum -c; printf '# made by hand\n\n%s  f\r\n' "$sum" | md5sum -c --strict
echo "$sum" | md5sum -c; echo "MD5(f)= $sum" | md5sum -c; md5sum -b f; md5sum -t f; md5sum - < f
### several files, one of which is missing
echo 1 > a; echo 2 > b; sha1sum a none b; echo "code $?"; sha1sum a b > s1; sha1sum a > s2; sha1sum -c s1 s2
### an empty checksum file fails
sha256sum -c /dev/null; echo "code $?"; sha256sum /dev/null
### detecting changes in a directory since the last run
mkdir d; echo 1 > d/a; echo 2 > d/b; find d -type f | sort | xargs sha256sum > before
echo 3 > d/b; echo 4 > d/c
sha256sum -c before 2> /dev/null | grep -v ': OK$'; find d -type f | sort | xargs sha256sum | diff before - | grep -c '^[<>]'
