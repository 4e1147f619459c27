/** The commands that run a lab: `start`, `open` and `sh`. */
import type { CommandDefinition, Options } from "../definition.ts";
import { drills, labs, lessons, one } from "./common.ts";

const members = { value: "N", help: "the number of members of a new lab, 1 to 9 (default 3)" };

const UI_OPTIONS: Options = {
  lab: { value: "DIR|NAME", complete: "labs", help: "a lab's directory, or a lab in your library" },
  labs,
  members,
  drills,
  lessons,
  port: { value: "N", help: "the UI's port on 127.0.0.1 (default: any free one)" },
  origin: { value: "URL", help: "the https:// address of a proxy that forwards to --port; implies --no-open" },
  "no-open": { help: "print the UI's address without opening a browser" },
  browser: { help: "use a browser instead of the desktop app's window" },
};

export const start: CommandDefinition = {
  name: "start",
  summary: "Start a lab and open it in a browser (the default command)",
  description: "Without --lab, it starts your default lab. Ctrl-C stops all its processes.",
  options: {
    ...UI_OPTIONS,
    publish: {
      value: "[ADDRESS:]PORT:HOST:HOSTPORT",
      multiple: true,
      help: "forward a port of this computer to a lab host; ADDRESS is 127.0.0.1 by default, and 0.0.0.0 admits other computers; can be repeated",
    },
  },
  examples: [
    "start",
    "start --lab ./five --members 5 --no-open",
    "start --publish 12379:m1:2379",
    "start --port 8080 --origin https://lab.example.com",
  ],
};

export const open: CommandDefinition = {
  name: "open",
  synopsis: "FILE",
  summary: "Open an etcd backup, a recording or a class in the UI",
  description: "To import a saved lab, use quorum-lab lab open.",
  operands: one("the FILE of a backup, a recording or a class", "files"),
  options: UI_OPTIONS,
  examples: ["open snapshot.db"],
};

export const sh: CommandDefinition = {
  name: "sh",
  synopsis: "(FILE | -c LINE)",
  summary: "Run a shell script on a host of a lab",
  description: "FILE can be - for standard input. Exits with the script's exit code.",
  operands: { min: 0, max: 1, expected: "a FILE or -c 'LINE'", complete: ["files"] },
  options: {
    line: { short: "c", value: "LINE", help: "run this command line instead of a file" },
    host: { value: "HOST", help: "the host to run it on (default m1)" },
    lab: {
      value: "DIR|NAME",
      complete: "labs",
      help: "a lab's directory, or a lab in your library (default: a temporary lab)",
    },
    labs,
    members,
  },
  examples: ["sh -c 'etcdctl member list -w table'", "sh --members 1 script.sh"],
};
