/** Shell functions that edit the settings of a stopped member, in each form of configuration. They can be repeated. */
import type { EtcdService } from "../../../contract/rehearsal.ts";
import { sh } from "./script.ts";

/** Flags are inserted before --listen-peer-urls, which every member of a cluster on several hosts has. */
const FORMS: Readonly<Record<EtcdService["form"], string>> = {
  // The kubelet reads $$ as $.
  manifest: sh`
settings_file() { manifest_file "$SETTINGS_FILE"; }
is_editable() { grep -qE '^ *- +.?--listen-peer-urls=' "$(settings_file)"; }
remove_setting() { sed -i -E "/^ *- +.?--$1(=|.? *\$)/d" "$(settings_file)"; }
add_setting() { sed -i -E "s|^( *- +).?--listen-peer-urls=|\1$(quoted "--$1=$2" 's/[$]/&&/g' | sed 's/[\\&|]/\\&/g')\n&|" "$(settings_file)"; }
`,
  flags: sh`
settings_file() { echo "$SETTINGS_FILE"; }
is_editable() { grep -q -e --listen-peer-urls "$SETTINGS_FILE"; }
remove_setting() {
  sed -i -E 's/("--'"$1"'=([^"\\]|\\.)*"|--'"$1"'(=|[ ]+)("[^"]*"|[^ \\-][^ \\]*)) ?//g; s/--'"$1"'( |$)//g' "$SETTINGS_FILE" && systemctl daemon-reload
}
add_setting() { sed -i -E "/^ *[#;]/b; s|\"?--listen-peer-urls|$(quoted "--$1=$2" 's/[$%]/&&/g' | sed 's/[\\&|]/\\&/g') &|" "$SETTINGS_FILE" && systemctl daemon-reload; }
`,
  // A line that ends with a backslash continues on the next. The empty line ends a last line that has no line break.
  environment: sh`
settings_file() { echo "$SETTINGS_FILE"; }
is_editable() { [ -w "$SETTINGS_FILE" ]; }
variable() { echo "ETCD_$1" | tr a-z- A-Z_; }
remove_setting() { sed -i -E "/^ *$(variable "$1")="'/{:more;/\\$/{N;b more;};d}' "$SETTINGS_FILE"; }
add_setting() { printf '\n%s=%s\n' "$(variable "$1")" "$(quoted "$2" 's/[$\x60]/\\&/g')" >> "$SETTINGS_FILE"; }
`,
  // A long value can continue on indented lines.
  yaml: sh`
settings_file() { echo "$SETTINGS_FILE"; }
is_editable() { [ -w "$SETTINGS_FILE" ] && ! grep -q '^ *{' "$SETTINGS_FILE"; }
remove_setting() { sed -i -E "/^$1:/,/^[^ ]/{/^($1:| )/d}" "$SETTINGS_FILE"; }
add_setting() { printf '\n%s: %s\n' "$1" "$(quoted "$2")" >> "$SETTINGS_FILE"; }
`,
};

const COMMON = sh`
quoted() { if [[ $1 =~ ^[A-Za-z0-9_=:,./-]+$ ]]; then echo "$1"; else printf '%s\n' "$1" | sed 's/[\\"]/\\&/g;'"$2"';s/.*/"&"/'; fi; }
can_edit_settings() { is_editable || refuse "The runbook cannot add a setting to $SETTINGS_FILE. It needs one flag or setting on each line."; }
has_setting() { read_settings "$SERVICE"; [ "$(setting "$1")" = "$2" ] || refuse "$SERVICE has $1=$(setting "$1"), and should have $1=$2."; }
set_setting() { remove_setting "$1" && add_setting "$1" "$2" && has_setting "$1" "$2"; }
is_not_forced() { read_settings "$SERVICE"; [ "$(setting force-new-cluster)" != true ] || refuse "force-new-cluster is still set here, and would split the cluster at the next start. Run: remove_setting force-new-cluster"; }
put_settings_back() { cp -p "$1" "$(settings_file)" && { [[ $SERVICE = /* ]] || systemctl daemon-reload; }; }
`;

export const editFunctions = ({ form }: EtcdService): string => `# Edits the settings.\n${FORMS[form]}\n${COMMON}`;
