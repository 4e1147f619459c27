/** Finds the cause and the remedy of an error, from the words of Node.js or of a lab's program. */
import type { SelfTestOutcome } from "../contract/self-test/report.ts";
import { failed } from "./outcome.ts";

export const FREE_MEMORY =
  "Close other programs and labs. In a container or a virtual machine, raise the memory limit.";
export const FREE_PORTS = "Stop the program that holds the ports, or restart the computer.";
export const FREE_SPACE = "Free some space on that disk.";
const REPORT = "If it fails again, send this report with a bug report.";

/** The remedy of a `directory` cause is followed by the way to choose another directory. */
const CAUSES: readonly { pattern: RegExp; cause: string; remedy: string; directory?: true }[] = [
  {
    pattern: /ENOSPC|EDQUOT|no space left on device|disk quota exceeded/i,
    cause: "The disk is full",
    remedy: FREE_SPACE,
    directory: true,
  },
  {
    pattern: /EROFS|read-only file system/i,
    cause: "The directory is on a read-only file system",
    remedy: "Make the file system writable.",
    directory: true,
  },
  { pattern: /EADDRINUSE|address already in use|no free port/i, cause: "The ports are taken", remedy: FREE_PORTS },
  {
    pattern: /(listen|connect) (EACCES|EPERM|EADDRNOTAVAIL|ENETUNREACH|ETIMEDOUT|ECONNREFUSED)/,
    cause: "Connections on the loopback address are blocked",
    remedy: "Check that the loopback interface is up. Allow Quorum Lab to use 127.0.0.0/8 in your firewall or VPN.",
  },
  { pattern: /ENOMEM|out of memory|cannot allocate memory/i, cause: "There is too little memory", remedy: FREE_MEMORY },
  {
    pattern: /was killed by SIGKILL/,
    cause: "The system killed a process, as it does when there is too little memory",
    remedy: FREE_MEMORY,
  },
  {
    pattern: /EMFILE|ENFILE|too many open files|spawn .*EAGAIN/i,
    cause: "The limit on open files or processes is too low",
    remedy: "Close other programs, or raise the limits that ulimit -n and ulimit -u show.",
  },
  {
    pattern: /spawn .*(ENOENT|EACCES|EPERM|UNKNOWN)|Cannot find module|no such file or directory, open '<program>/,
    cause: "A program of Quorum Lab is missing or blocked",
    remedy: "Install Quorum Lab again. If antivirus software has blocked its files, allow them.",
  },
  {
    pattern: /EACCES|EPERM/,
    cause: "The directory is read-only for your user",
    remedy: "Give your user permission to write to the directory, whose path quorum-lab info prints.",
    directory: true,
  },
  {
    pattern: /ENOTDIR|ENOENT.*mkdtemp/,
    cause: "The directory does not exist, or a file is in its place",
    remedy: "Create the directory, whose path quorum-lab info prints.",
    directory: true,
  },
  {
    pattern: /^timed out/,
    cause: "The computer is too slow or too busy",
    remedy: `Close other programs and labs, and run the self-test again. ${REPORT}`,
  },
];

const MESSAGE_CHARS_MAX = 400;

/**
 * @param message without personal data, because a name that is cut here could not be recognized later
 * @param elsewhere how to choose another directory
 */
export function explain(message: string, elsewhere: string): SelfTestOutcome {
  const known = CAUSES.find(({ pattern }) => pattern.test(message));
  const line = message.replace(/\s+/g, " ").trim();
  const shown = line.length > MESSAGE_CHARS_MAX ? `${line.slice(0, MESSAGE_CHARS_MAX)}...` : line;
  if (known === undefined) return failed(`Unexpected error: ${shown}`, `Run the self-test again. ${REPORT}`);
  return failed(`${known.cause} (${shown}).`, known.directory ? `${known.remedy} ${elsewhere}` : known.remedy);
}
