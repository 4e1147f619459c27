/** Rules for the addresses, member IDs and host names in commands copied from the etcd and Kubernetes documentation. */
import { type CommandWords, programOf, type Rule } from "./correction.ts";

const PROGRAMS = new Set(["etcd", "etcdctl", "etcdutl"]);
/** Example addresses: Kubernetes counts from 10.0.0.1 and etcd from 10.0.1.10; 10.2.0.9 is the current host. */
const EXAMPLE = /\b10\.(?:0\.0\.(\d)|0\.1\.1(\d)|2\.0\.9)\b/g;

export const exampleAddresses: Rule = {
  name: "example addresses from the documentation",
  apply(command, facts) {
    const program = programOf(command);
    if (!PROGRAMS.has(program)) return undefined;
    const found = new Map<string, string>();
    const translated = (text: string): string =>
      text.replace(EXAMPLE, (written: string, ofKubernetes?: string, ofEtcd?: string) => {
        const host =
          ofKubernetes !== undefined
            ? facts.hosts[Number(ofKubernetes) - 1]
            : ofEtcd !== undefined
              ? facts.hosts[Number(ofEtcd)]
              : facts.host;
        const address = host === undefined ? undefined : facts.addressOf(host);
        if (address === undefined) return written;
        found.set(written, `${written} with ${host!} (${address})`);
        return address;
      });
    const changed = changedBy(command, program === "etcd" ? "ETCD_" : "ETCDCTL_", translated);
    return found.size === 0
      ? undefined
      : { ...changed, remark: `replaced the documentation's example address ${[...found.values()].join(", ")}` };
  },
};

/** Example member IDs by host, from etcd's page on runtime reconfiguration and from the Kubernetes documentation. */
const EXAMPLE_IDS: readonly (readonly string[])[] = [
  ["a8266ecf031671f3", "8211f1d0f64f3269"],
  ["6e3bd23ae5f1eae0", "91bc3c398fb3c146"],
  ["924e2e83e93f2560", "fd422379fda50e48"],
  ["9bf1b35fc7761a23"],
];

export const exampleIds: Rule = {
  name: "example member IDs from the documentation",
  apply(command, facts) {
    const at = command.words.indexOf("member");
    if (
      programOf(command) !== "etcdctl" ||
      at < 0 ||
      !["remove", "update", "promote"].includes(command.words[at + 1] ?? "")
    )
      return undefined;
    const written = command.words.find((word) => EXAMPLE_IDS.some((ids) => ids.includes(word)));
    const host = written === undefined ? undefined : facts.hosts[EXAMPLE_IDS.findIndex((ids) => ids.includes(written))];
    const id = host === undefined ? undefined : facts.memberIdOf(host);
    if (written === undefined || id === undefined) return undefined;
    return {
      words: command.words.map((word) => (word === written ? id : word)),
      remark: `replaced the documentation's example ID ${written} with ${id}, the member on ${host!}; \`etcdctl member list\` shows your member IDs`,
    };
  },
};

const LISTENS = /^--?listen-(?:client|peer|metrics|client-http)-urls$/;

export const listenNames: Rule = {
  name: "host names in etcd's --listen-*-urls",
  apply(command, facts) {
    if (programOf(command) !== "etcd") return undefined;
    const found = new Map<string, string>();
    const bound = (urls: string): string =>
      urls.replace(/(https?:\/\/)([a-z][\w.-]*)(?=[:,]|$)/g, (written: string, scheme: string, name: string) => {
        const address = name === "localhost" ? undefined : facts.addressOf(name);
        if (address === undefined) return written;
        found.set(name, address);
        return `${scheme}${address}`;
      });
    const words = command.words.map((word, at) => {
      const joined = /^([^=]+)=(.*)$/s.exec(word);
      if (joined !== null && LISTENS.test(joined[1]!)) return `${joined[1]!}=${bound(joined[2]!)}`;
      return LISTENS.test(command.words[at - 1] ?? "") ? bound(word) : word;
    });
    if (found.size === 0) return undefined;
    const list = [...found].map(([name, address]) => `${name} with ${address}`).join(", ");
    return {
      words,
      remark: `replaced ${list}: etcd requires IP addresses, not host names, in --listen-client-urls and --listen-peer-urls`,
    };
  },
};

const CERTIFICATE_FLAGS = { cacert: "ETCDCTL_CACERT", cert: "ETCDCTL_CERT", key: "ETCDCTL_KEY" } as const;

export const givenTwice: Rule = {
  name: "certificate flags that the login shell also exports as variables",
  apply(command) {
    if (programOf(command) !== "etcdctl") return undefined;
    const twice = Object.entries(CERTIFICATE_FLAGS).filter(
      ([flag, variable]) =>
        (command.env[variable] ?? "") !== "" &&
        command.words.some((word) => word === `--${flag}` || word.startsWith(`--${flag}=`)),
    );
    if (twice.length === 0) return undefined;
    const names = twice.map(([, variable]) => variable);
    return {
      env: Object.fromEntries(names.map((name) => [name, ""])),
      remark: `used the flags and ignored ${names.join(", ")} from /etc/profile.d: etcdctl rejects a setting given as both a flag and a variable`,
    };
  },
};

/** Applies `change` to a command's arguments and variables. Only the changed variables are returned. */
function changedBy(
  command: CommandWords,
  prefix: string,
  change: (text: string) => string,
): { words: readonly string[]; env: Record<string, string> } {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(command.env)) {
    const changed = value === undefined || !name.startsWith(prefix) ? undefined : change(value);
    if (changed !== undefined && changed !== value) env[name] = changed;
  }
  return { words: command.words.map(change), env };
}
