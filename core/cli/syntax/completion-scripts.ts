/** The output of `quorum-lab completion`. The scripts ask the program for candidates, so they never become stale. */
import type { SHELLS } from "./commands/about.ts";

/** The hidden first argument with which a script asks; see completion.ts. */
export const COMPLETE_REQUEST = "__complete";

const bash = `# bash completion for quorum-lab. Load it with: eval "$(quorum-lab completion bash)"
_quorum_lab() {
  local answer line
  COMPREPLY=()
  answer=$("\${1/#\\~/$HOME}" ${COMPLETE_REQUEST} "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null) || return 0
  case $answer in
    files) compopt -o default 2>/dev/null ;;
    directories) compopt -o dirnames 2>/dev/null ;;
    *)
      while IFS= read -r line; do
        [[ $line == words ]] || COMPREPLY+=("$(printf %q "\${line%%$'\\t'*}")")
      done <<<"$answer"
      ;;
  esac
  return 0
}
# The bash 3.2 of macOS has no compopt, so there it offers files whenever no word matches.
if type compopt >/dev/null 2>&1; then
  complete -F _quorum_lab quorum-lab
else
  complete -o default -F _quorum_lab quorum-lab
fi
`;

const zsh = `#compdef quorum-lab
# zsh completion for quorum-lab. Load it after compinit with: eval "$(quorum-lab completion zsh)"
_quorum_lab() {
  local -a answer candidates
  answer=("\${(@f)$(\${~words[1]} ${COMPLETE_REQUEST} "\${(@Q)words[2,CURRENT]}" 2>/dev/null)}")
  case $answer[1] in
    files) compset -P '--*='; _files ;;
    directories) compset -P '--*='; _files -/ ;;
    words)
      candidates=("\${(@)\${(@)answer[2,-1]/$'\\t'/:}%:}")
      _describe quorum-lab candidates
      ;;
  esac
}
# As a file in $fpath, this script is itself the completion function.
if [[ $funcstack[1] == _quorum-lab ]]; then _quorum_lab; else compdef _quorum_lab quorum-lab; fi
`;

const fish = `# fish completion for quorum-lab. Load it with: quorum-lab completion fish | source
function __quorum_lab_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l program (string replace -r '^~' $HOME -- $words[1])
    set -e words[1]
    set -l answer ($program ${COMPLETE_REQUEST} $words "$current" 2>/dev/null)
    switch "$answer[1]"
        case files
            # A command without completions gets fish's own completion of paths.
            complete -C "__quorum_lab_path $current"
        case directories
            complete -C "__quorum_lab_path $current" | string match -r '.*/$'
        case words
            set -e answer[1]
            string join \\n -- $answer
    end
end
complete -c quorum-lab -f -a '(__quorum_lab_complete)'
`;

export const COMPLETION_SCRIPTS: Readonly<Record<(typeof SHELLS)[number], string>> = { bash, zsh, fish };
