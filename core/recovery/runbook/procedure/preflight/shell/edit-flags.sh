# Editing etcd's flags in its unit. A new flag goes before --listen-peer-urls, which every member of
# a cluster on several hosts has.

settings_file() {
  echo "$SETTINGS_FILE"
}

is_editable() {
  grep -q -e --listen-peer-urls "$SETTINGS_FILE"
}

remove_setting() {
  local quoted_flag='"--'$1'=([^"\\]|\\.)*"'
  local flag_and_value='--'$1'(=|[ ]+)("[^"]*"|[^ \\-][^ \\]*)'
  local bare_flag='--'$1'( |$)'
  sed -i -E "s/($quoted_flag|$flag_and_value) ?//g; s/$bare_flag//g" "$SETTINGS_FILE" || return
  systemctl daemon-reload
}

add_setting() {
  local flag skip_comments='/^ *[#;]/b'
  # systemd reads $$ as $, and %% as %.
  flag=$(quote_value "--$1=$2" 's/[$%]/&&/g' | escape_for_sed)
  sed -i -E "$skip_comments; s|\"?--listen-peer-urls|$flag &|" "$SETTINGS_FILE" || return
  systemctl daemon-reload
}
