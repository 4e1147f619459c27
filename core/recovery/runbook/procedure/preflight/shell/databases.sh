# Checking a backup or a member's database before it is used.

# revision_of FILE
revision_of() {
  local output reason
  if output=$("$RESTORE_TOOL" snapshot status "$1" -w json 2>&1); then
    sed -n 's/.*"revision":\([0-9]*\).*/\1/p' <<< "$output" | grep .
    return
  fi
  # A corrupt database can crash the tool, whose stack trace would bury the refusal.
  reason=$(grep -E '^(Error|panic|fatal error):' <<< "$output" | head -1)
  echo "$RESTORE_TOOL: $(last_line "${reason:-${output%%$'\n'*}}")" >&2
  return 1
}

# is_of_this_cluster FILE DESCRIPTION
is_of_this_cluster() {
  local file=$1 description=$2 mark
  if [ "${#MARKS[@]}" = 0 ]; then
    echo "Not checked: which cluster $file is from. The runbook's backup has no ID."
    return
  fi
  for mark in "${MARKS[@]}"; do
    LC_ALL=C grep -aqF "$mark" "$file" && return
  done
  accepted cluster ||
    refuse "$description is empty or from another cluster: it has none of these IDs: ${MARKS[*]}"
}

# A restore removes the checksum, so that a file from an earlier incident is never used by mistake.
backup_was_copied() {
  local actual expected
  if [ ! -e "$WORK/snapshot.db" ] || [ ! -e "$WORK/snapshot.sha256" ]; then
    refuse "The backup was not copied here since the last restore. Repeat the previous step."
    return
  fi
  actual=$(sha256sum < "$WORK/snapshot.db" | cut -c-64)
  expected=$(cut -c-64 "$WORK/snapshot.sha256")
  [ "$actual" = "$expected" ] || refuse "The backup here is not the file that was copied."
}

# is_above_all_revisions REVISION: after an earlier restore, the usual bump from an older backup
# would lead back to revisions that clients have seen.
is_above_all_revisions() {
  local revision=$1 url lowest_safe=0 bump
  if [ -e "$WORK/last-restore" ]; then
    lowest_safe=$(($(cat "$WORK/last-restore") + DEFAULT_BUMP))
  fi
  for url in "${VOTERS[@]}"; do
    if read_status "$url" && [ "$(status Revision)" -ge "$lowest_safe" ]; then
      lowest_safe=$(($(status Revision) + 1))
    fi
  done
  bump=$(((lowest_safe / DEFAULT_BUMP + 1) * DEFAULT_BUMP))
  [ "$revision" -ge "$lowest_safe" ] ||
    refuse "Clients may have seen revisions above $revision. Set BUMP=$bump on every member," \
      "or the highest value that one asks for, and repeat the previous step and this one."
}

# etcd locks its database, so this reads a copy. Without a quorum, nothing writes to the database.
can_be_survivor() {
  local database=$DATA_DIR/member/snap/db revision verdict="so it cannot be the survivor."
  command -v "$RESTORE_TOOL" > /dev/null ||
    refuse "$RESTORE_TOOL is not installed. See \"Get etcd's tools\" in the runbook." || return
  [ -s "$database" ] || refuse "$NAME has no data, $verdict" || return
  ls "${WAL_DIR:-$DATA_DIR/member/wal}"/*.wal &> /dev/null ||
    refuse "$NAME has no WAL, $verdict" || return
  make_work_directory || return
  cp "$database" "$WORK/inspected.db" || return
  revision=$(revision_of "$WORK/inspected.db")
  rm "$WORK/inspected.db"
  [ -n "$revision" ] || refuse "The database of $NAME is empty or corrupt, $verdict" || return
  [ "$revision" -gt 1 ] || refuse "The database of $NAME is empty, $verdict" || return
  is_of_this_cluster "$database" "The database of $NAME" || return
  [ "$revision" -ge "$BACKUP_REVISION" ] || accepted revision ||
    refuse "$NAME is at revision $revision, which is older than the backup at $BACKUP_REVISION," \
      "$verdict" || return
  echo "$NAME can be the survivor. Its revision is $revision."
}
