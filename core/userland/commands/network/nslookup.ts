/** nslookup: looks up the lab's host names and addresses. */
import type { Commands, ShellCommand } from "../command.ts";
import { SERVER, answer } from "./dns-lookup.ts";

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

export const commands: Commands = { nslookup };
