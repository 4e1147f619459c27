# Editing etcd's variables in its environment file.

settings_file() {
  echo "$SETTINGS_FILE"
}

is_editable() {
  [ -w "$SETTINGS_FILE" ]
}

variable_name() {
  echo "ETCD_$1" | tr a-z- A-Z_
}

remove_setting() {
  # A line that ends with a backslash continues on the next.
  local delete_whole_value='{:more;/\\$/{N;b more;};d}'
  sed -i -E "/^ *$(variable_name "$1")=/$delete_whole_value" "$SETTINGS_FILE"
}

add_setting() {
  local value
  # In double quotes, a dollar sign and a backtick (\x60) need a backslash.
  value=$(quote_value "$2" 's/[$\x60]/\\&/g')
  # The first line break ends a last line that has none.
  printf '\n%s=%s\n' "$(variable_name "$1")" "$value" >> "$SETTINGS_FILE"
}
