/** dig, nslookup and host: what the lab's names lead to. There are no other zones: SRV records, by which etcd can find its members, are not there. */
import { randomInt } from "node:crypto";
import { hostCalled } from "../host-called.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";

const SERVER = "127.0.0.53";
const CLASSES = /^(IN|CH|HS|ANY)$/i;
const TYPES = /^(A|AAAA|SRV|PTR|TXT|MX|NS|SOA|CNAME)$/i;

interface Question {
  readonly name: string;
  readonly type: string;
}
interface Answer {
  readonly known: boolean;
  readonly values: readonly string[];
}

/** 2.1.0.127.in-addr.arpa */
function addressOf(name: string): string | undefined {
  return /^([\d.]+)\.in-addr\.arpa\.?$/.exec(name)?.[1]?.split(".").reverse().join(".");
}

function answer({ name, type }: Question, shell: ShellControl): Answer {
  const address = addressOf(name);
  const host = /^\d+(\.\d+){3}$/.test(name)
    ? undefined
    : (hostCalled(shell, address ?? name.replace(/\.$/, "")) ?? (name === "localhost" ? shell.host : undefined));
  if (host === undefined) return { known: false, values: [] };
  return {
    known: true,
    values:
      type === "A" && address === undefined
        ? [host.address]
        : type === "PTR" && address !== undefined
          ? [`${host.name}.`]
          : [],
  };
}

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

const nslookup: ShellCommand = (io, shell) => {
  const name = io.argv.find((word) => !word.startsWith("-"));
  if (name === undefined) {
    io.stderr.write("nslookup: the lab requires a name, for example: nslookup m2\n");
    return Promise.resolve(1);
  }
  const reverse = /^\d+(\.\d+){3}$/.test(name);
  const asked = reverse ? `${name.split(".").reverse().join(".")}.in-addr.arpa` : name;
  const { values } = answer(
    { name: asked, type: reverse ? "PTR" : (/^-(?:type|query|q)=(\w+)$/.exec(io.argv[0]!)?.[1]?.toUpperCase() ?? "A") },
    shell,
  );
  if (reverse)
    io.stdout.write(
      values.length > 0 ? `${asked}\tname = ${values[0]!}\n\n` : `** server can't find ${asked}: NXDOMAIN\n\n`,
    );
  else
    io.stdout.write(
      `Server:\t\t${SERVER}\nAddress:\t${SERVER}#53\n\n${values.length > 0 ? `Name:\t${name}\nAddress: ${values[0]!}\n\n` : `** server can't find ${name}: NXDOMAIN\n\n`}`,
    );
  return Promise.resolve(values.length > 0 ? 0 : 1);
};

const host: ShellCommand = (io, shell) => {
  const name = io.argv.filter((word) => !word.startsWith("-")).at(-1) ?? "";
  const [address] = answer({ name, type: "A" }, shell).values;
  io.stdout.write(address === undefined ? `Host ${name} not found: 3(NXDOMAIN)\n` : `${name} has address ${address}\n`);
  return Promise.resolve(address === undefined ? 1 : 0);
};

export const commands: Commands = { dig, nslookup, host };
