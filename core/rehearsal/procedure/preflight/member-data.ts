/**
 * Shell functions that move a member's data aside and back. The data directory itself stays, because it may be a mount
 * point. The file `recovery` has the suffix of the data from before this recovery: without it, a second attempt could not
 * tell that data from its own, nor from that of an earlier incident.
 */
import { sh } from "./script.ts";

export const BEFORE = ".before-recovery";

export const MEMBER_DATA = sh`
# Keeps the old data and settings, and puts them back. Nothing is deleted.
keep_data() {
  local path suffix=${BEFORE}-$(date +%Y%m%d-%H%M%S)
  has_stopped && mkdir -p -m 700 "$WORK" "$DATA_DIR" && cp -p "$(settings_file)" "$WORK/settings$suffix" || return
  for path in "\${DATA[@]}"; do [ ! -e "$path" ] || "$@" -T "$path" "$path$suffix" || return; done
  echo "$suffix" > "$WORK/recovery" && sync -f "$WORK" "$DATA_DIR"
}
abandon_data() {
  local path; has_stopped || return
  for path in "\${DATA[@]}"; do [ ! -e "$path" ] || mv -T --backup=numbered "$path" "$path.abandoned" || return; done
}
move_data_aside() { if [ -e "$WORK/recovery" ]; then abandon_data; else keep_data mv; fi; }
put_data_back() {
  local path suffix; [ -e "$WORK/recovery" ] || return 0
  suffix=$(cat "$WORK/recovery") && abandon_data && put_settings_back "$WORK/settings$suffix" || return
  for path in "\${DATA[@]}"; do [ ! -e "$path$suffix" ] || mv -T "$path$suffix" "$path" || return; done
  finish
}
give_to_owner() {
  local path; [ -n "$REAL_OWNER" ] || return 0
  chown -- "$REAL_OWNER" "$DATA_DIR" && for path in "\${DATA[@]}"; do [ ! -e "$path" ] || chown -R -- "$REAL_OWNER" "$path" || return; done
}
finish() { rm -f "$WORK/recovery" "$WORK/survivor" "$WORK/expected-revision"; }
revision_of() { "$RESTORE_TOOL" snapshot status "$1" -w json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p' | grep .; }
is_of_this_cluster() {
  local mark; [ -n "$MARKS" ] || { echo "Not checked: which cluster $1 is from. The runbook's backup has no ID."; return; }
  for mark in "\${MARKS[@]}"; do LC_ALL=C grep -aqF "$mark" "$1" && return; done
  accepted cluster || refuse "$2 is empty or from another cluster: it has none of these IDs: \${MARKS[*]}"
}
`;

/** etcd locks its database, so this reads a copy. Without a quorum, nothing writes to it. */
export const SURVIVOR = sh`
can_be_survivor() {
  local db=$DATA_DIR/member/snap/db revision
  [ -s "$db" ] || refuse "$NAME has no data, so it cannot be the survivor." || return
  ls "\${WAL_DIR:-$DATA_DIR/member/wal}"/*.wal > /dev/null || refuse "$NAME has no WAL, so it cannot be the survivor." || return
  mkdir -p -m 700 "$WORK" && cp "$db" "$WORK/inspected.db" || return
  revision=$(revision_of "$WORK/inspected.db"); rm "$WORK/inspected.db"
  [ -n "$revision" ] || refuse "The database of $NAME is empty or corrupt, so it cannot be the survivor." || return
  [ "$revision" -gt 1 ] || refuse "The database of $NAME is empty, so it cannot be the survivor." || return
  is_of_this_cluster "$db" "The database of $NAME" || return
  [ "$revision" -ge "$BACKUP_REVISION" ] || accepted revision ||
    refuse "$NAME is at revision $revision, which is older than the backup at $BACKUP_REVISION, so it cannot be the survivor." || return
  echo "$NAME can be the survivor. Its revision is $revision."
}
`;
