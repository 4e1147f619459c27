/** Builtins that configure the shell: set, shopt, alias and trap. */
import { wholeQuoted } from "../quote.ts";
import { SIGNALS } from "../signals.ts";
import { listing } from "../variables.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";

const OPTIONS: readonly (readonly [string, string])[] = [
  ["allexport", "a"],
  ["braceexpand", "B"],
  ["emacs", ""],
  ["errexit", "e"],
  ["errtrace", "E"],
  ["functrace", "T"],
  ["hashall", "h"],
  ["histexpand", "H"],
  ["history", ""],
  ["ignoreeof", ""],
  ["interactive-comments", ""],
  ["keyword", "k"],
  ["monitor", "m"],
  ["noclobber", "C"],
  ["noexec", "n"],
  ["noglob", "f"],
  ["nolog", ""],
  ["notify", "b"],
  ["nounset", "u"],
  ["onecmd", "t"],
  ["physical", "P"],
  ["pipefail", ""],
  ["posix", ""],
  ["privileged", "p"],
  ["verbose", "v"],
  ["vi", ""],
  ["xtrace", "x"],
];
const SHOPTS =
  "autocd assoc_expand_once cdable_vars cdspell checkhash checkjobs checkwinsize cmdhist compat31 compat32 compat40 compat41 compat42 compat43 compat44 complete_fullquote direxpand dirspell dotglob execfail expand_aliases extdebug extglob extquote failglob force_fignore globasciiranges globskipdots globstar gnu_errfmt histappend histreedit histverify hostcomplete huponexit inherit_errexit interactive_comments lastpipe lithist localvar_inherit localvar_unset login_shell mailwarn no_empty_cmd_completion nocaseglob nocasematch noexpand_translation nullglob patsub_replacement progcomp progcomp_alias promptvars restricted_shell shift_verbose sourcepath varredir_close xpg_echo".split(
    " ",
  );

/** Turns a `set` option on or off. @returns undefined if the option is unknown */
export function setShellOption(options: Set<string>, name: string, on: boolean): boolean | undefined {
  const found = OPTIONS.find(([long, letter]) => long === name || (name.length === 1 && letter === name))?.[0];
  if (found === undefined) return undefined;
  if (on) options.add(found);
  else options.delete(found);
  return true;
}

function set({ argv, shell, out }: BuiltinCall): number {
  const words = argv.slice(1);
  if (words.length === 0) {
    out(listing(shell.variables));
    return 0;
  }
  while (words.length > 0) {
    const word = words[0]!;
    if (word === "--" || word === "-") {
      words.shift();
      if (word === "-") for (const name of ["xtrace", "verbose"]) shell.options.delete(name);
      if (word === "--" || words.length > 0) shell.positional = words;
      return 0;
    }
    if (!/^[-+]./.test(word)) break;
    words.shift();
    const on = word.startsWith("-");
    // validate all letters first: `set -e` followed by a CR sets nothing
    const wrong = [...word.slice(1)].find((letter) => letter !== "o" && !OPTIONS.some(([, known]) => known === letter));
    if (wrong !== undefined) {
      shell.complain(
        `set: ${word.slice(0, 1)}${wrong}: invalid option\nset: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]`,
      );
      return 2;
    }
    for (const letter of word.slice(1)) {
      if (letter !== "o") {
        setShellOption(shell.options, letter, on);
        continue;
      }
      const name = words.shift();
      if (name === undefined) {
        for (const [long] of OPTIONS)
          out(
            on
              ? `${long.padEnd(15)}\t${shell.options.has(long) ? "on" : "off"}\n`
              : `set ${shell.options.has(long) ? "-" : "+"}o ${long}\n`,
          );
      } else if (setShellOption(shell.options, name, on) === undefined) {
        shell.complain(`set: ${name}: invalid option name`);
        return 2;
      }
    }
  }
  if (words.length > 0) shell.positional = words;
  return 0;
}

function shopt({ argv, shell, out, fail }: BuiltinCall): number {
  const flags = argv
    .slice(1)
    .filter((word) => word.startsWith("-"))
    .join("");
  const names = argv.slice(1).filter((word) => !word.startsWith("-"));
  const [all, active] = flags.includes("o") ? [OPTIONS.map(([name]) => name), shell.options] : [SHOPTS, shell.shopts];
  const turns = /[su]/.test(flags) && names.length > 0;
  let status = 0;
  for (const name of names.length > 0 ? names : all) {
    if (!all.includes(name)) status = fail(`${name}: invalid shell option name`);
    else if (turns) {
      if (flags.includes("s")) active.add(name);
      else active.delete(name);
    } else {
      const on = active.has(name);
      if (names.length === 0 && ((flags.includes("s") && !on) || (flags.includes("u") && on))) continue;
      if (!on && names.length > 0) status = 1;
      if (flags.includes("q")) continue;
      out(
        flags.includes("p")
          ? flags.includes("o")
            ? `set ${on ? "-" : "+"}o ${name}\n`
            : `shopt ${on ? "-s" : "-u"} ${name}\n`
          : `${name.padEnd(15)}\t${on ? "on" : "off"}\n`,
      );
    }
  }
  return status;
}

/** The permission mask for new files, as a number or as `u=rwx,g=,o=`. */
function umask({ argv, shell, out, fail }: BuiltinCall): number {
  const shown = (letters: boolean): string =>
    letters
      ? ["u", "g", "o"]
          .map(
            (who, at) =>
              `${who}=${[..."rwx"].filter((_, bit) => ((shell.umask >> (8 - at * 3 - bit)) & 1) === 0).join("")}`,
          )
          .join(",")
      : String(shell.umask.toString(8)).padStart(4, "0");
  const word = argv.slice(1).find((one) => !/^-[pS]+$/.test(one));
  const symbolic = argv.some((one) => /^-p?S/.test(one));
  if (word === undefined) {
    out(`${argv.includes("-p") ? "umask " : ""}${shown(symbolic)}\n`);
    return 0;
  }
  if (/^[0-7]{1,4}$/.test(word)) shell.umask = Number.parseInt(word, 8) & 0o777;
  else {
    for (const part of word.split(",")) {
      const [, who = "", operator, permissions = ""] = /^([ugoa]*)([-+=])([rwx]*)$/.exec(part) ?? [];
      if (operator === undefined) return fail(`\`${word}': invalid symbolic mode operator`);
      const bits = [...permissions].reduce((sum, letter) => sum | { r: 4, w: 2, x: 1 }[letter]!, 0);
      for (const [at, one] of ["u", "g", "o"].entries()) {
        if (who !== "" && !who.includes("a") && !who.includes(one)) continue;
        const before = 7 & ~(shell.umask >> (6 - at * 3));
        const after = operator === "=" ? bits : operator === "+" ? before | bits : before & ~bits;
        shell.umask = (shell.umask & ~(7 << (6 - at * 3))) | ((7 & ~after) << (6 - at * 3));
      }
    }
  }
  if (symbolic) out(`${shown(true)}\n`);
  return 0;
}

function alias({ argv, shell, out, fail }: BuiltinCall): number {
  const words = argv.slice(1).filter((word) => word !== "-p" && word !== "--");
  let status = 0;
  const show = (name: string): void => out(`alias ${name}=${wholeQuoted(shell.aliases.get(name)!)}\n`);
  if (words.length === 0) for (const name of [...shell.aliases.keys()].sort()) show(name);
  for (const word of words) {
    const at = word.indexOf("=");
    if (at > 0) shell.aliases.set(word.slice(0, at), word.slice(at + 1));
    else if (shell.aliases.has(word)) show(word);
    else status = fail(`${word}: not found`);
  }
  return status;
}

function unalias({ argv, shell, fail }: BuiltinCall): number {
  if (argv.includes("-a")) shell.aliases.clear();
  let status = 0;
  for (const name of argv.slice(1).filter((word) => word !== "-a" && word !== "--"))
    if (!shell.aliases.delete(name)) status = fail(`${name}: not found`);
  return status;
}

const CONDITIONS = ["EXIT", "ERR", "DEBUG", "RETURN"];

function trap({ argv, shell, out, fail }: BuiltinCall): number {
  const words = argv[1] === "--" ? argv.slice(2) : argv.slice(1);
  const nameOf = (word: string): string | undefined => {
    if (/^\d+$/.test(word)) return ["EXIT", ...SIGNALS][Number(word)];
    const name = word.toUpperCase().replace(/^SIG/, "");
    return CONDITIONS.includes(name) || SIGNALS.includes(name) ? name : undefined;
  };
  const order = ["EXIT", ...SIGNALS, ...CONDITIONS.slice(1)];
  if (words.length === 0 || words[0] === "-p") {
    const wanted = words.slice(1).map(nameOf);
    for (const name of order) {
      const action = (shell.trapsShown ?? shell.traps).get(name);
      if (action !== undefined && (wanted.length === 0 || wanted.includes(name)))
        out(`trap -- ${wholeQuoted(action)} ${SIGNALS.includes(name) ? "SIG" : ""}${name}\n`);
    }
    return 0;
  }
  if (words[0] === "-l") {
    out(`${SIGNALS.map((name, at) => `${String(at + 1).padStart(2)}) SIG${name}`).join("\n")}\n`);
    return 0;
  }
  const [action, signals] = words.length === 1 || /^\d+$/.test(words[0]!) ? ["-", words] : [words[0]!, words.slice(1)];
  let status = 0;
  shell.trapsShown = undefined;
  for (const signal of signals) {
    const name = nameOf(signal);
    if (name === undefined) status = fail(`${signal}: invalid signal specification`);
    else if (action === "-") shell.traps.delete(name);
    else shell.traps.set(name, action);
  }
  return status;
}

export const settings: Builtins = { set, shopt, umask, alias, unalias, trap };
