/**
 * Shell functions that move a member's data aside and back. The data directory itself stays, because it may be a mount
 * point. The file `recovery` has the suffix of the data from before this recovery: without it, a second attempt could not
 * tell that data from its own, nor from that of an earlier incident.
 */
import { sh } from "./script.ts";
import { REVISION_BUMP } from "../../../findings/restore.ts";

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
  rm -f "$WORK/expected-revision" && finish
}
give_to_owner() {
  local path; [ -n "$REAL_OWNER" ] || return 0
  chown -- "$REAL_OWNER" "$DATA_DIR" && for path in "\${DATA[@]}"; do [ ! -e "$path" ] || chown -R -- "$REAL_OWNER" "$path" || return; done
}
finish() { { [ ! -e "$WORK/expected-revision" ] || mv "$WORK/expected-revision" "$WORK/last-restore"; } && rm -f "$WORK/recovery" "$WORK/survivor"; }
is_new_recovery() {
  [ ! -e "$WORK/recovery" ] || refuse "A recovery is in progress here: its old data is member$(cat "$WORK/recovery"). If it is this one, you are past this step. If not, back out of it, or end it with: finish"
}
revision_of() { "$RESTORE_TOOL" snapshot status "$1" -w json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p' | grep .; }
is_of_this_cluster() {
  local mark; [ -n "$MARKS" ] || { echo "Not checked: which cluster $1 is from. The runbook's backup has no ID."; return; }
  for mark in "\${MARKS[@]}"; do LC_ALL=C grep -aqF "$mark" "$1" && return; done
  accepted cluster || refuse "$2 is empty or from another cluster: it has none of these IDs: \${MARKS[*]}"
}
`;

/**
 * A restore uses up the checksum, so that a file from an earlier incident is never taken for this one's. After an earlier
 * restore, the usual bump from an older backup would lead back to revisions that clients have seen.
 */
export const RESTORE = sh`
backup_was_copied() {
  [ -e "$WORK/snapshot.db" -a -e "$WORK/snapshot.sha256" ] || refuse "The backup was not copied here since the last restore. Repeat the previous step." || return
  [ "$(sha256sum < "$WORK/snapshot.db" | cut -c-64)" = "$(cut -c-64 "$WORK/snapshot.sha256")" ] || refuse "The backup here is not the file that was copied."
}
is_above_all_revisions() {
  local url least=0
  [ ! -e "$WORK/last-restore" ] || least=$(($(cat "$WORK/last-restore") + ${String(REVISION_BUMP)}))
  for url in "\${VOTERS[@]}"; do read_status "$url" && [ "$(status Revision)" -ge "$least" ] && least=$(($(status Revision) + 1)); done
  [ "$1" -ge "$least" ] || refuse "Clients may have seen revisions above $1. Set BUMP=$(((least / ${String(REVISION_BUMP)} + 1) * ${String(REVISION_BUMP)})) on every member, or the highest value that one asks for, and repeat the previous step and this one."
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
