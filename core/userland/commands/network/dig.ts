/** dig: queries the lab's host names. */
import { randomInt } from "node:crypto";
import type { Commands, ShellCommand } from "../command.ts";
import { SERVER, type Question, answer } from "./dns-lookup.ts";

const CLASSES = /^(IN|CH|HS|ANY)$/i;
const TYPES = /^(A|AAAA|SRV|PTR|TXT|MX|NS|SOA|CNAME)$/i;

const dig: ShellCommand = (io, shell) => {
  const shown = { short: false, answer: true, rest: true };
  const questions: Question[] = [];
  let type = "A";
  for (let at = 0; at < io.argv.length; at++) {
    const word = io.argv[at]!;
    if (word === "+short") shown.short = true;
    else if (word === "+noall") shown.answer = shown.rest = false;
    else if (word === "+answer" || word === "+all") shown.answer = true;
    else if (word === "-x")
      questions.push({ name: `${io.argv[++at]?.split(".").reverse().join(".") ?? ""}.in-addr.arpa`, type: "PTR" });
    else if (word === "-t") type = io.argv[++at]?.toUpperCase() ?? type;
    else if (TYPES.test(word)) type = word.toUpperCase();
    else if (!/^[+@-]/.test(word) && !CLASSES.test(word)) questions.push({ name: word, type: "" });
  }
  for (const asked of questions) {
    const question = { name: asked.name, type: asked.type || type };
    const { known, values } = answer(question, shell);
    const head = `${question.name.replace(/\.$/, "")}.`;
    const records = values.map((value) => `${head}\t\t0\tIN\t${question.type}\t${value}\n`).join("");
    if (shown.short) io.stdout.write(values.map((value) => `${value}\n`).join(""));
    else if (!shown.rest) io.stdout.write(shown.answer ? records : "");
    else {
      io.stdout.write(`
; <<>> DiG 9.18 <<>> ${io.argv.join(" ")}
;; global options: +cmd
;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: ${known ? "NOERROR" : "NXDOMAIN"}, id: ${randomInt(65_536)}
;; flags: qr aa rd ra; QUERY: 1, ANSWER: ${values.length}, AUTHORITY: 0, ADDITIONAL: 0

;; QUESTION SECTION:
;${head}\t\t\tIN\t${question.type}
${records === "" ? "" : `\n;; ANSWER SECTION:\n${records}`}
;; Query time: 0 msec
;; SERVER: ${SERVER}#53(${SERVER}) (UDP)

`);
    }
  }
  return Promise.resolve(0);
};

export const commands: Commands = { dig };
