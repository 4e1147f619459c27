/** Parses the UNIX (-ef), BSD (aux) and GNU (--sort) options of ps, and derives the columns to print. */
import { Arguments, ToolError } from "../../../tools/text/getopt.ts";

const CHOOSING = "e,A d a x N,deselect p,q,pid,quick-pid,s,sid: ppid: C: u,U,user,User: g,G,group,Group: t,tty:";
const SHOWING = "f F l L T j c y P M,context o,format: O: sort: no-headers,no-heading,no-header";
/** Output has no width or page limit, and no threads or children of services are listed. */
const WITHOUT_EFFECT = "w cols,columns,width: lines,rows: headers H,forest m cumulative";

/** BSD options whose meaning differs from that of the same letter with a dash. */
const BSD: Readonly<Record<string, string>> = {
  u: "--user-form",
  l: "--long-form",
  j: "--jobs-form",
  c: "--program-only",
  e: "--variables",
  h: "--no-headers",
  f: "-H",
  S: "--cumulative",
  Z: "-M",
  k: "--sort",
};
const OPTIONS = `${CHOOSING} ${SHOWING} ${WITHOUT_EFFECT} bsd user-form long-form jobs-form program-only variables`;

/** Translates `aux` or `axo pid` to the equivalent options. Scripts also write `-aux`. */
function fromBsd(word: string): string[] {
  const [, letters, valued] = /^(?:-(?=aux|ax))?([axuwfhljceHmSZ]*)([oOpUk]?)$/.exec(word) ?? [];
  if (letters === undefined || word === "") return /^\d+$/.test(word) ? ["--bsd", "-p", word] : [word];
  return ["--bsd", ...[...letters, ...valued!].map((letter) => BSD[letter] ?? `-${letter}`)];
}

export function optionsOf(argv: readonly string[]): Arguments {
  const words: string[] = [];
  for (const word of argv)
    words.push(...(new Arguments(words, OPTIONS).incomplete === undefined ? fromBsd(word) : [word]));
  const options = new Arguments(words, OPTIONS);
  const wrong = options.unknown ?? options.incomplete ?? options.words[0];
  if (wrong !== undefined) throw new ToolError(`option ${wrong} is not supported in the lab, or its value is missing`);
  return options;
}

export const listOf = (options: Arguments, name: string): string[] =>
  options.values(name).flatMap((one) => one.split(/[,\s]+/).filter(Boolean));

function formOf(options: Arguments): string {
  if (options.has("O")) return `pid ${listOf(options, "O").join(" ")} s tname time args`;
  if (options.has("user-form")) return "user pid %cpu %mem vsz rss tname stat start_time bsdtime args";
  if (options.has("long-form")) return "f uid pid ppid priority ni vsz rss wchan stat tname bsdtime args";
  if (options.has("jobs-form")) return "ppid pid pid=PGID pid=SID tname tpgid stat uid bsdtime args";
  if (options.has("F")) return "user=UID pid ppid c sz rss psr stime tname time cmd";
  if (options.has("l") && options.has("f")) return "f s user=UID pid ppid c opri ni addr sz wchan stime tname time cmd";
  if (options.has("l")) return "f s uid pid ppid c opri ni addr sz wchan tname time ucmd";
  // only the first thread of a process is listed
  if (options.has("L"))
    return options.has("f") ? "user=UID pid ppid pid=LWP c nlwp stime tname time cmd" : "pid pid=LWP tname time ucmd";
  if (options.has("j"))
    return options.has("f")
      ? "user=UID pid ppid pid=PGID pid=SID c stime tname time cmd"
      : "pid pid=PGID pid=SID tname time ucmd";
  if (options.has("f")) return "user=UID pid ppid c stime tname time cmd";
  return options.has("bsd") ? "pid tname stat bsdtime args" : "pid tname time ucmd";
}

/** How each option modifies those formats. */
const CHANGES: Readonly<Record<string, (form: string) => string>> = {
  T: (form) => form.replace(/\bpid /, "pid pid=SPID "),
  c: (form) => (form.includes(" c ") ? form.replace(" c ", " cls pri ") : form.replace(" tname", " cls pri tname")),
  y: (form) => form.replace(/^f /, "").replace("addr", "rss"),
  P: (form) => (form.includes("psr") ? form : form.replace(/ (c )?(stime )?tname/, " psr$&")),
  M: (form) => `label ${form}`,
};

/** The columns to print, by their -o names. */
export function columnsOf(options: Arguments): string[] {
  if (options.has("o")) return listOf(options, "o");
  return Object.entries(CHANGES)
    .reduce((form, [option, change]) => (options.has(option) ? change(form) : form), formOf(options))
    .split(" ");
}
