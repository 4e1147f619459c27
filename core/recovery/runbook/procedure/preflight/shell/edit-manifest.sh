# Editing etcd's flags in its manifest. A new flag goes before --listen-peer-urls, which every
# member of a cluster on several hosts has.

settings_file() {
  manifest_file "$SETTINGS_FILE"
}

is_editable() {
  grep -qE '^ *- +.?--listen-peer-urls=' "$(settings_file)"
}

remove_setting() {
  sed -i -E "/^ *- +.?--$1(=|.? *\$)/d" "$(settings_file)"
}

add_setting() {
  local flag
  # The kubelet reads $$ as $.
  flag=$(quote_value "--$1=$2" 's/[$]/&&/g' | escape_for_sed)
  sed -i -E "s|^( *- +).?--listen-peer-urls=|\1$flag\n&|" "$(settings_file)"
}
