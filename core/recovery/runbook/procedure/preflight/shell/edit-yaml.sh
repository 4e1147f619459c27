# Editing etcd's configuration file.

settings_file() {
  echo "$SETTINGS_FILE"
}

# etcd also reads JSON, to which no line can be appended.
is_editable() {
  [ -w "$SETTINGS_FILE" ] && ! grep -q '^ *{' "$SETTINGS_FILE"
}

# A long value can continue on indented lines.
remove_setting() {
  sed -i -E "/^$1:/,/^[^ ]/{/^($1:| )/d}" "$SETTINGS_FILE"
}

# The first line break ends a last line that has none.
add_setting() {
  printf '\n%s: %s\n' "$1" "$(quote_value "$2")" >> "$SETTINGS_FILE"
}
