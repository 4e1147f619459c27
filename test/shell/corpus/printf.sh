### columns
printf '%-10s|%5d|%8.2f|\n' m1 42 3.14159
printf '%-10s|%5s|\n' 'long member name' x
### the format is reused
printf '%s=%s\n' a 1 b 2 c
### -v assigns a variable
printf -v stamp '%04d-%02d-%02d' 2026 3 7
echo "$stamp"
### -v assigns an array element
printf -v 'a[2]' '%s' x
echo "${!a[@]} ${a[2]}"
### a line of dashes
printf '%.0s-' {1..20}; echo
printf '%20s\n' '' | tr ' ' =
### a width from an argument
printf '%*s|%-*s|\n' 6 ab 6 cd
printf '%.*f\n' 2 1.23456
### escapes in arguments
printf '%s %b\n' 'a\tb' 'a\tb'
### words quoted for the shell
printf '%q\n' "a b" "it's" '$x' '' 'plain'
### a date in the format
printf '%(%Y-%m-%d %H:%M:%S)T\n' 0
printf '%(%F)T\n' 1767225600
### a non-numeric argument for %d
printf '%d\n' abc
echo "code $?"
### a number with trailing text
printf '%d\n' 12abc
echo "code $?"
### an unknown directive
printf '%y\n' a
echo "code $?"
### without arguments
printf 'a %s b %d\n'
printf
echo "code $?"
### characters by number
printf '\x41\102\n'
printf '%c%c\n' hello world
printf "\\$(printf '%03o' 67)\n"
### floats
printf '%e %g %G\n' 12345.678 0.00001234 1e20
printf '%.3g %5.1f%%\n' 2.0 99.5
### json written by printf
printf '{"name":"%s","size":%d}\n' m1 2048
### a report table
row='| %-6s | %8s |\n'
printf "$row" NAME SIZE m1 '20 MB' m2 '1.2 GB'
### a percent sign from a variable is dangerous
msg='disk 95%'
printf "$msg\n" 2> /dev/null; echo
printf '%s\n' "$msg"
### big numbers
printf '%d\n' 9223372036854775807
printf '%u\n' -1
printf '%x\n' -1
### the external printf program
env printf '%s-%s\n' a b
### the length in characters and bytes
printf '%-6s|\n' é
### signs and zeros
printf '%+d % d %06.2f %-6d|\n' 5 5 3.14159 7
### echo with options
echo -n a; echo -e '\x41\0102'; echo -E 'a\nb'; echo -nx
### echo stops at \c
echo -e 'one\c two'; echo
### halves are rounded to even
printf '%.0f %.0f %.1f %.1f %.0e %.2g %#g\n' 0.5 2.5 1.25 -0.75 2.5 0.125 1; printf '%.0f\n' 1e22
seq -f '%.0f' 0.5 1 3; seq -f '%g' 999999 1000001; seq -f '%e' -1 0
### precision counts bytes
printf '%.2s|%.3s|%5.1s|💾\n' üö üö ü | od -An -tx1; echo -e '💾\xff' | od -An -tx1
### \c is literal in a format, and octal escapes have three digits
printf 'C:\config\n'; printf 'a\cb%s\n' x; printf '%b|' 'a\cb' z; echo
printf '\0101\101\n' | od -c; printf '%b\n' '\0101\101'; echo -e '\0101\101'
