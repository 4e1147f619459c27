# Editing the settings of a stopped member, in any kind of file. Every edit can be repeated.

# quote_value TEXT [SED_SCRIPT]: adds double quotes if needed. The script escapes more characters.
quote_value() {
  if [[ $1 =~ ^[A-Za-z0-9_=:,./-]+$ ]]; then
    echo "$1"
  else
    printf '%s\n' "$1" | sed 's/[\\"]/\\&/g;'"${2:-}"';s/.*/"&"/'
  fi
}

# For the replacement in s|...|...|.
escape_for_sed() {
  sed 's/[\\&|]/\\&/g'
}

can_edit_settings() {
  is_editable ||
    refuse "The runbook cannot add a setting to $SETTINGS_FILE." \
      "It needs one flag or setting on each line."
}

# has_setting NAME VALUE
has_setting() {
  local value
  read_settings "$SERVICE"
  value=$(setting "$1")
  [ "$value" = "$2" ] || refuse "$SERVICE has $1=$value, and should have $1=$2."
}

# set_setting NAME VALUE: reads the result back, in case another file overrides it.
set_setting() {
  remove_setting "$1" && add_setting "$1" "$2" && has_setting "$1" "$2"
}

is_not_forced() {
  read_settings "$SERVICE"
  [ "$(setting force-new-cluster)" != true ] ||
    refuse "force-new-cluster is still set here, and would split the cluster at the next start." \
      "Run: remove_setting force-new-cluster"
}

# put_settings_back COPY
put_settings_back() {
  cp -p "$1" "$(settings_file)" || return
  [[ $SERVICE == /* ]] || systemctl daemon-reload
}
