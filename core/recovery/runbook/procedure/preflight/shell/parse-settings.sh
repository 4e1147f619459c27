# parse_settings KIND SOURCE: reads a process, a manifest or a unit, and prints NAME=VALUE for each
# setting, whether it comes from a flag, a variable or a configuration file. Directories are given
# as the host sees them. Two more names are ".user" and ".file", the file that has the settings.
# The program must run in mawk, which has no interval expressions. "\047" is a single quote.
parse_settings() {
  awk -v kind="$1" -v source="$2" -v host="$(uname -n)" -v expected_file="$SETTINGS_FILE" '
    function is_quote(char) {
      return char == "\"" || char == "\047"
    }

    # Appends the words of a command line to args, without their quotes.
    function add_words(text,    i, char, quote, word) {
      for (i = 1; i <= length(text) + 1; i++) {
        char = substr(text, i, 1)
        if (char == "\\") word = word substr(text, ++i, 1)
        else if (quote == "" && is_quote(char)) quote = char
        else if (quote != "" && char == quote) quote = ""
        else if (char != "" && (quote != "" || char !~ /[ \t]/)) word = word char
        else if (word != "") {
          args[++arg_count] = word
          word = ""
        }
      }
    }

    # A value in YAML or in an environment file, without its quotes or a comment.
    function plain_value(text,    count_before) {
      sub(/^[ \t]+/, "", text)
      if (!is_quote(substr(text, 1, 1))) {
        sub(/([ \t]+#.*|[ \t]*)$/, "", text)
        return text
      }
      sub(/,$/, "", text)
      count_before = arg_count
      add_words(text)
      text = arg_count > count_before ? args[count_before + 1] : ""
      arg_count = count_before
      return text
    }

    # Replaces ${NAME}, $(NAME) and $$, as systemd and the kubelet do. Unknown names stay.
    function expand(text,    done, name, value) {
      while (kind != "process" && match(text, /[$][$]|[$][{(][A-Za-z0-9_]+[})]/)) {
        name = substr(text, RSTART + 2, RLENGTH - 3)
        if (RLENGTH == 2) value = "$"
        else if (name in env) value = env[name]
        else value = substr(text, RSTART, RLENGTH)
        done = done substr(text, 1, RSTART - 1) value
        text = substr(text, RSTART + RLENGTH)
      }
      return done text
    }

    function define_variable(assignment,    equals) {
      equals = index(assignment, "=")
      env[substr(assignment, 1, equals - 1)] = substr(assignment, equals + 1)
    }

    # Translates a path in a container through the longest mount that contains it.
    function path_on_host(path,    volume, best) {
      for (volume in mount_path) {
        if (index(path "/", mount_path[volume] "/") != 1) continue
        if (best == "" || length(mount_path[volume]) > length(mount_path[best])) best = volume
      }
      return best == "" ? path : host_path[best] substr(path, length(mount_path[best]) + 1)
    }

    # A line break stands for %% while the other specifiers are replaced.
    function replace_specifiers(text,    short_host) {
      short_host = host
      sub(/\..*/, "", short_host)
      gsub(/%%/, "\n", text)
      gsub(/%H/, host, text)
      gsub(/%l/, short_host, text)
      gsub(/%[pN]/, source, text)
      gsub(/\n/, "%", text)
      return text
    }

    function read_unit_line(line,    count_before) {
      sub(/^[ \t]+/, "", line)
      if (sub(/^ExecStart=/, "", line)) {
        arg_count = 0
        add_words(line)
        flags_file = unit_file
      } else if (sub(/^Environment=/, "", line)) {
        count_before = arg_count
        add_words(line)
        while (arg_count > count_before) define_variable(args[arg_count--])
      } else if (sub(/^EnvironmentFile=-?/, "", line)) env_files[++env_file_count] = line
      else if (sub(/^WorkingDirectory=-?/, "", line)) working_directory = line
      else if (sub(/^User=/, "", line)) settings[".user"] = line
    }

    # The fields of a list item can come in any order, so they are collected until the next item.
    function read_manifest_field(field, value) {
      if (field == "name:") item = value
      if (field == "value:") env[item] = value
      if (field == "runAsUser:") settings[".user"] = value
      if (field == "mountPath:") item_mount_path = value
      if (field == "path:") item_host_path = value
      if (item != "" && item_mount_path != "") {
        sub(/\/$/, "", item_mount_path)
        mount_path[item] = item_mount_path
        item_mount_path = ""
      }
      if (item != "" && item_host_path != "") {
        host_path[item] = item_host_path
        item_host_path = ""
      }
    }

    function read_environment_file(file,    result, line, next_line, name, value) {
      while ((result = (getline line < file)) > 0) {
        sub(/\r$/, "", line)
        while (sub(/\\$/, "", line) && (getline next_line < file) > 0) line = line next_line
        if (!match(line, /^[ \t]*[A-Za-z0-9_]+=/)) continue
        name = substr(line, 1, RLENGTH)
        value = substr(line, RLENGTH + 1)
        sub(/^[ \t]+/, "", name)
        define_variable(name plain_value(value))
      }
      if (result == 0 && settings[".file"] != "environment-file=" expected_file)
        settings[".file"] = "environment-file=" file
    }

    # A command can have more flags in a variable or in the script of a shell, or start a container.
    function unwrap_argument(i,    paths) {
      if (args[i] ~ /^[$][A-Z_]+$/) add_words(env[substr(args[i], 2)])
      if (args[i] ~ /^[^-].* --/) add_words(args[i])
      if (args[i - 1] ~ /^(-e|--env)$/ && args[i] ~ /^ETCD_[A-Z_]+=/) define_variable(args[i])
      if (args[i] ~ /^--volume=/ || args[i - 1] ~ /^(-v|--volume)$/) {
        split(expand(args[i]), paths, ":")
        sub(/^--volume=/, "", paths[1])
        host_path[i] = paths[1]
        mount_path[i] = paths[2]
      }
    }

    function read_flag(i,    name, value) {
      if (!match(args[i], /^--?[a-z-]+/)) return
      name = substr(args[i], 1, RLENGTH)
      if (RLENGTH < length(args[i])) value = substr(args[i], RLENGTH + 2)
      else if (i < arg_count && args[i + 1] !~ /^-/) value = args[i + 1]
      else value = "true"
      sub(/^-+/, "", name)
      settings[name] = expand(value)
      if (name == "listen-peer-urls" || settings[".file"] == "")
        settings[".file"] = "flags-file=" flags_file
    }

    function read_variable(variable,    name) {
      name = tolower(substr(variable, length("ETCD_") + 1))
      gsub(/_/, "-", name)
      if (name in settings) return
      settings[name] = kind == "manifest" ? expand(env[variable]) : env[variable]
    }

    # With a configuration file, etcd ignores its flags and variables.
    function read_config_file(file,    name, line, value) {
      for (name in settings) if (name !~ /^\./) settings[name] = ""
      if (kind != "manifest") settings[".file"] = "config-file=" file
      while ((getline line < file) > 0) {
        sub(/\r$/, "", line)
        if (!match(line, /^([a-z-]+|[ \t]*"[a-z-]+") *:/)) continue
        name = substr(line, 1, RLENGTH)
        value = substr(line, RLENGTH + 1)
        gsub(/[^a-z-]/, "", name)
        settings[name] = plain_value(value)
      }
    }

    function directory_on_host(path) {
      path = path_on_host(path ~ /^[\/$]/ ? path : working_directory "/" path)
      gsub(/\/(\.?\/)+/, "/", path)
      sub(/\/$/, "", path)
      return path
    }

    /\r/ { gsub(/\r/, "") }
    /^ARG / { args[++arg_count] = substr($0, 5) }
    /^ENV / { define_variable(substr($0, 5)) }
    # systemctl names each file of a unit in a comment.
    /^# \// { unit_file = substr($0, 3) }
    /^(ARG|ENV) / || /^[ \t]*[#;]/ { next }

    # A line that ends with a backslash continues on the next.
    {
      $0 = continued $0
      continued = ""
      if (sub(/\\$/, " ")) {
        continued = $0
        next
      }
    }

    kind != "manifest" { read_unit_line(replace_specifiers($0)) }

    kind == "manifest" {
      if (sub(/^ *- +--/, "--")) {
        flag = plain_value($0)
        args[++arg_count] = flag
      } else if (/--[a-z]/) {
        add_words($0)
      } else {
        if (sub(/^ *- /, "")) item = item_mount_path = item_host_path = ""
        read_manifest_field($1, plain_value(substr($0, index($0, ":") + 1)))
      }
    }

    END {
      for (i = 1; i <= env_file_count; i++) read_environment_file(env_files[i])
      for (i = 1; i <= arg_count; i++) {
        unwrap_argument(i)
        read_flag(i)
      }
      for (name in env) if (name ~ /^ETCD_/) read_variable(name)
      if (kind == "manifest") settings[".file"] = "manifest=" source
      config_file = path_on_host(settings["config-file"])
      if (config_file != "") read_config_file(config_file)
      # The default data directory of etcd.
      if (kind == "unit" && arg_count > 0 && settings["data-dir"] == "" && settings["name"] != "")
        settings["data-dir"] = settings["name"] ".etcd"
      for (name in settings) {
        value = settings[name]
        if (name ~ /-dir$/ && value != "") value = directory_on_host(value)
        print name "=" value
      }
    }'
}
