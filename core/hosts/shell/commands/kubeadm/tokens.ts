/** `kubeadm token`: bootstrap tokens are secrets in kube-system (cmd/kubeadm/app/cmd/token.go), so they need the API server. */
import { createHash, randomInt, X509Certificate } from "node:crypto";
import type { ProgramIo } from "../../../../programs/program.ts";
import type { ShellControl } from "../command.ts";
import { columns, residual } from "./certificates.ts";
import { readFileSync } from "../../../../ground/platform/rights/fs.ts";

const ADMIN = "/etc/kubernetes/admin.conf";
const CA = "/etc/kubernetes/pki/ca.crt";
const TYPE = "bootstrap.kubernetes.io/token";
const GROUP = "system:bootstrappers:kubeadm:default-node-token";
const LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
const UNITS_MS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000 };

interface Wishes {
  readonly ttl: string | undefined;
  readonly description: string | undefined;
  readonly joins: boolean;
}
interface Secret {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}

const drawn = (length: number): string => Array.from({ length }, () => LETTERS[randomInt(LETTERS.length)]!).join("");
const generated = (): string => `${drawn(6)}.${drawn(16)}`;

/** @returns ms; 0: for ever; undefined: it is no duration */
function durationOf(text: string): number | undefined {
  if (text === "0") return 0;
  return /^(\d+[hms])+$/.test(text)
    ? [...text.matchAll(/(\d+)([hms])/g)].reduce((sum, [, count, unit]) => sum + Number(count) * UNITS_MS[unit!]!, 0)
    : undefined;
}

/** kubectl as the administrator. @returns its exit code and output */
async function kubectl(io: ProgramIo, shell: ShellControl, argv: readonly string[], input = ""): Promise<{ readonly code: number; readonly out: string }> {
  const run = shell.world.programs["kubectl"];
  if (run === undefined) throw new Error("this lab has no API server");
  let out = "";
  async function* stdin(): AsyncGenerator<Buffer> {
    if (input !== "") yield await Promise.resolve(Buffer.from(input));
  }
  const code = await run({
    ...io,
    argv: ["--kubeconfig", ADMIN, "-n", "kube-system", ...argv],
    stdin: stdin(),
    stdinIsTerminal: false,
    stdout: { isTerminal: false, write: (data) => void (out += data.toString()) },
  });
  return { code, out };
}

export async function token(io: ProgramIo, shell: ShellControl, verb: string, names: readonly string[], wishes: Wishes): Promise<number> {
  const refuse = (text: string): number => {
    io.stderr.write(`${text}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
    return 1;
  };
  if (verb === "generate") {
    io.stdout.write(`${generated()}\n`);
    return 0;
  }
  if (verb === "list") return list(io, shell);
  if (verb === "delete") {
    if (names.length === 0) return refuse(`missing subcommand; 'token delete' is missing token of form "[a-z0-9]{6}"`);
    for (const name of names) {
      if (!/^[a-z0-9]{6}(\.[a-z0-9]{16})?$/.test(name))
        return refuse(`given token ${JSON.stringify(name)} didn't match pattern "\\\\A([a-z0-9]{6})\\\\z" or "\\\\A([a-z0-9]{6})\\\\z"`);
      const id = name.slice(0, 6);
      if ((await kubectl(io, shell, ["delete", "secret", `bootstrap-token-${id}`])).code !== 0)
        return refuse(`failed to delete bootstrap token ${JSON.stringify(id)}`);
      io.stdout.write(`bootstrap token ${JSON.stringify(id)} deleted\n`);
    }
    return 0;
  }
  const [made = generated()] = names;
  if (!/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(made))
    return refuse(`the bootstrap token ${JSON.stringify(made)} was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`);
  const ttl = durationOf(wishes.ttl ?? "24h");
  if (ttl === undefined) return refuse(`invalid argument ${JSON.stringify(wishes.ttl)} for "--ttl" flag: time: invalid duration ${JSON.stringify(wishes.ttl)}`);
  const [id, secret] = made.split(".") as [string, string];
  const stringData = {
    "token-id": id,
    "token-secret": secret,
    "usage-bootstrap-authentication": "true",
    "usage-bootstrap-signing": "true",
    "auth-extra-groups": GROUP,
    ...(ttl > 0 && { expiration: new Date(Date.now() + ttl).toISOString().replace(/\.\d+/, "") }),
    ...(wishes.description !== undefined && { description: wishes.description }),
  };
  const object = { apiVersion: "v1", kind: "Secret", metadata: { name: `bootstrap-token-${id}`, namespace: "kube-system" }, type: TYPE, stringData };
  if ((await kubectl(io, shell, ["create", "-f", "-"], JSON.stringify(object))).code !== 0) return 1;
  io.stdout.write(wishes.joins ? joinCommand(io, made) : `${made}\n`);
  return 0;
}

function joinCommand(io: ProgramIo, made: string): string {
  const server = /server: https:\/\/(\S+)/.exec(readFileSync(io.path(ADMIN), "utf8"))?.[1] ?? "";
  const key = new X509Certificate(readFileSync(io.path(CA))).publicKey.export({ type: "spki", format: "der" });
  return `kubeadm join ${server} --token ${made} --discovery-token-ca-cert-hash sha256:${createHash("sha256").update(key).digest("hex")} \n`;
}

async function list(io: ProgramIo, shell: ShellControl): Promise<number> {
  const { code, out } = await kubectl(io, shell, ["get", "secrets", "-o", "json"]);
  if (code !== 0) return 1;
  const now = Date.now();
  const rows = (JSON.parse(out) as { readonly items: readonly Secret[] }).items.flatMap(({ type, data = {} }) => {
    if (type !== TYPE) return [];
    const read = (name: string): string => Buffer.from(data[name] ?? "", "base64").toString("utf8");
    const ends = read("expiration");
    const usages = ["authentication", "signing"].filter((one) => read(`usage-bootstrap-${one}`) === "true").join(",");
    return [
      [
        `${read("token-id")}.${read("token-secret")}`,
        ends === "" ? "<forever>" : residual(Date.parse(ends) - now),
        ends || "<never>",
        usages || "<none>",
        read("description") || "<none>",
        read("auth-extra-groups") || "<none>",
      ],
    ];
  });
  io.stdout.write(columns([["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"], ...rows]));
  return 0;
}
