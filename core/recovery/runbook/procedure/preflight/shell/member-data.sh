# Moving the member's data aside and back. Nothing is deleted. The data directory itself stays,
# because it may be a mount point. DATA lists the directories that move.
#
# The file $WORK/recovery has the suffix of the data from before this recovery. Without it, a second
# attempt could not tell that data from its own, nor from that of an earlier incident.

make_work_directory() {
  # shellcheck disable=SC2174 # Only the last directory holds data, so only it must be private.
  mkdir -p -m 700 "$WORK" "$@"
}

# keep_data COMMAND...: begins a recovery. The command is `mv` or `cp -a`.
keep_data() {
  local path suffix
  suffix=$OLD_DATA_SUFFIX-$(date +%Y%m%d-%H%M%S)
  has_stopped || return
  make_work_directory "$DATA_DIR" || return
  cp -p "$(settings_file)" "$WORK/settings$suffix" || return
  for path in "${DATA[@]}"; do
    [ -e "$path" ] || continue
    "$@" -T "$path" "$path$suffix" || return
  done
  echo "$suffix" > "$WORK/recovery" || return
  sync -f "$WORK" "$DATA_DIR"
}

# Moves aside what an attempt of this recovery has written.
abandon_data() {
  local path
  has_stopped || return
  for path in "${DATA[@]}"; do
    [ -e "$path" ] || continue
    mv -T --backup=numbered "$path" "$path.abandoned" || return
  done
}

move_data_aside() {
  if [ -e "$WORK/recovery" ]; then
    abandon_data
  else
    keep_data mv
  fi
}

# Returns to the data and settings from before the recovery.
put_data_back() {
  local path suffix
  [ -e "$WORK/recovery" ] || return 0
  suffix=$(cat "$WORK/recovery") || return
  abandon_data || return
  put_settings_back "$WORK/settings$suffix" || return
  for path in "${DATA[@]}"; do
    [ -e "$path$suffix" ] || continue
    mv -T "$path$suffix" "$path" || return
  done
  rm -f "$WORK/expected-revision" && finish
}

give_to_owner() {
  local path
  [ -n "$REAL_OWNER" ] || return 0
  chown -- "$REAL_OWNER" "$DATA_DIR" || return
  for path in "${DATA[@]}"; do
    [ -e "$path" ] || continue
    chown -R -- "$REAL_OWNER" "$path" || return
  done
}

# Ends the recovery. The revision of a restore is kept, because the next restore must exceed it.
finish() {
  if [ -e "$WORK/expected-revision" ]; then
    mv "$WORK/expected-revision" "$WORK/last-restore" || return
  fi
  rm -f "$WORK/recovery" "$WORK/survivor"
}

is_new_recovery() {
  [ ! -e "$WORK/recovery" ] ||
    refuse "A recovery is in progress here: its old data is member$(cat "$WORK/recovery")." \
      "If it is this one, you are past this step. If not, back out of it, or end it with: finish"
}
