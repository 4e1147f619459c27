/**
 * Shell functions that read etcd's settings on a host. A "source" is a process ID, the path of a manifest, or a unit.
 * The awk program must run in mawk, which has no interval expressions.
 */
import { sh } from "./script.ts";

export const READ_SETTINGS = sh`
# Reads etcd's real settings from a process, a manifest or a unit.
manifest_file() { if [ -e "$1" ]; then echo "$1"; else echo "\${1%/*}.stopped/\${1##*/}"; fi; }
read_settings() {
  SETTINGS=$(if [[ $1 =~ ^[0-9]+$ ]]; then
    tr '\0' '\n' < "/proc/$1/cmdline" | sed 's/^/ARG /'; tr '\0' '\n' < "/proc/$1/environ" | sed 's/^/ENV /'
  elif [[ $1 = /* ]]; then cat "$(manifest_file "$1")"; else systemctl cat "$1"; fi 2> /dev/null |
  tr -d '\r' | awk -v source="$1" -v host="$(uname -n)" -v expected="$SETTINGS_FILE" '
    function words(text,  i, c, open, word) {
      for (i = 1; i <= length(text) + 1; i++) {
        c = substr(text, i, 1)
        if (c == "\\") word = word substr(text, ++i, 1)
        else if (open != "" ? c == open : c == "\"" || c == "\047") open = open != "" ? "" : c
        else if (c != "" && (open != "" || c !~ /[ \t]/)) word = word c
        else if (word != "") { list[++count] = word; word = "" } } }
    function value(text,  first) {
      sub(/^[ \t]+/, "", text); first = substr(text, 1, 1)
      if (first == "\"" || first == "\047") { sub(/,$/, "", text); first = count; words(text); text = count > first ? list[first + 1] : ""; count = first }
      else sub(/([ \t]+#.*|[ \t]*)$/, "", text)
      return text }
    function expand(text,  out, name) {
      while (source !~ /^[0-9]+$/ && match(text, /[$][$]|[$][{(][A-Za-z0-9_]+[})]/)) {
        name = substr(text, RSTART + 2, RLENGTH - 3)
        out = out substr(text, 1, RSTART - 1) (RLENGTH == 2 ? "$" : (name in env) ? env[name] : substr(text, RSTART, RLENGTH))
        text = substr(text, RSTART + RLENGTH) }
      return out text }
    function define(text) { env[substr(text, 1, index(text, "=") - 1)] = substr(text, index(text, "=") + 1) }
    function on_host(path,  name, best) {
      for (name in mount) if (index(path "/", mount[name] "/") == 1 && (best == "" || length(mount[name]) > length(mount[best]))) best = name
      return best == "" ? path : volume[best] substr(path, length(mount[best]) + 1) }
    /^(ARG|ENV) / { if (/^ARG/) list[++count] = substr($0, 5); else define(substr($0, 5)); next }
    /^[ \t]*[#;]/ { if (/^# \//) file = substr($0, 3); next }
    { $0 = joined $0; joined = "" } sub(/\\$/, " ") { joined = $0; next }
    source !~ /^\// {
      short = host; sub(/\..*/, "", short); sub(/^[ \t]+/, ""); gsub(/%%/, "\n")
      gsub(/%H/, host); gsub(/%l/, short); gsub(/%[pN]/, source); gsub(/\n/, "%")
      if (sub(/^ExecStart=/, "")) { count = 0; words($0); flags_file = file }
      else if (sub(/^Environment=/, "")) { n = count; words($0); while (count > n) define(list[count--]) }
      else if (sub(/^EnvironmentFile=-?/, "")) files[++file_count] = $0
      else if (sub(/^WorkingDirectory=-?/, "")) directory = $0
      else if (sub(/^User=/, "")) set[".user"] = $0
      next }
    sub(/^ *- +--/, "--") { list[++count] = value($0); next }
    /--[a-z]/ { words($0); next }
    sub(/^ *- /, "") { item = inside = outside = "" }
    { text = value(substr($0, index($0, ":") + 1)) }
    $1 == "name:" { item = text } $1 == "value:" { env[item] = text } $1 == "runAsUser:" { set[".user"] = text }
    $1 == "mountPath:" { inside = text } $1 == "path:" { outside = text }
    item != "" && inside != "" { sub(/\/$/, "", inside); mount[item] = inside; inside = "" }
    item != "" && outside != "" { volume[item] = outside; outside = "" }
    END {
      for (i = 1; i <= file_count; i++) {
        while ((status = (getline line < files[i])) > 0) {
          sub(/\r$/, "", line); while (sub(/\\$/, "", line) && (getline text < files[i]) > 0) line = line text
          if (match(line, /^[ \t]*[A-Za-z0-9_]+=/)) { n = RLENGTH; name = substr(line, 1, n); sub(/^[ \t]+/, "", name); define(name value(substr(line, n + 1))) } }
        if (status == 0 && set[".file"] != "environment-file=" expected) set[".file"] = "environment-file=" files[i] }
      for (i = 1; i <= count; i++) {
        if (list[i] ~ /^[$][A-Z_]+$/) words(env[substr(list[i], 2)])
        if (list[i] ~ /^[^-].* --/) words(list[i])
        if (list[i - 1] ~ /^(-e|--env)$/ && match(list[i], /^ETCD_[A-Z_]+=/)) define(list[i])
        if (list[i] ~ /^--volume=/ || list[i - 1] ~ /^(-v|--volume)$/) { split(expand(list[i]), part, ":"); sub(/^--volume=/, "", part[1]); mount[i] = part[2]; volume[i] = part[1] }
        if (!match(list[i], /^--?[a-z-]+/)) continue
        n = RLENGTH; flag = substr(list[i], 1, n); sub(/^-+/, "", flag)
        set[flag] = expand(n < length(list[i]) ? substr(list[i], n + 2) : i < count && list[i + 1] !~ /^-/ ? list[i + 1] : "true")
        if (flag == "listen-peer-urls" || set[".file"] == "") set[".file"] = "flags-file=" flags_file }
      for (name in env) if (name ~ /^ETCD_/) { flag = tolower(substr(name, 6)); gsub(/_/, "-", flag); if (!(flag in set)) set[flag] = source ~ /^\// ? expand(env[name]) : env[name] }
      if (source ~ /^\//) set[".file"] = "manifest=" source
      if ((config = on_host(set["config-file"])) != "") {
        for (flag in set) if (flag !~ /^\./) set[flag] = ""
        if (source !~ /^\//) set[".file"] = "config-file=" config
        while ((getline line < config) > 0) if (match(line, /^([a-z-]+|[ \t]*"[a-z-]+") *:/)) {
          n = RLENGTH; flag = substr(line, 1, n); gsub(/[^a-z-]/, "", flag); sub(/\r$/, "", line); set[flag] = value(substr(line, n + 1)) } }
      if (source !~ /^(\/|[0-9]+$)/ && count > 0 && set["data-dir"] == "" && set["name"] != "") set["data-dir"] = set["name"] ".etcd"
      for (flag in set) {
        if (flag ~ /-dir$/ && set[flag] != "") {
          set[flag] = on_host(set[flag] ~ /^[\/$]/ ? set[flag] : directory "/" set[flag]); gsub(/\/(\.?\/)+/, "/", set[flag]); sub(/\/$/, "", set[flag]) }
        print flag "=" set[flag] } }')
}
setting() { sed -n "s/^$1=//p" <<< "$SETTINGS"; }
peer_setting() { setting initial-advertise-peer-urls | tr , '\n' | LC_ALL=C sort | paste -sd, -; }
`;
