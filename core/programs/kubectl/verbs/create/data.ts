/** `kubectl create configmap` and `secret`. */
import { goJson } from "../../../../kubernetes/schema/go-text.ts";
import { isUtf8 } from "node:buffer";
import { basename, join } from "node:path/posix";
import { readdirSync, statSync } from "../../../../base/platform/permissions/fs.ts";
import { checkPair, TlsError } from "../../../../base/tls/tls-info.ts";
import { flag, type KubectlCommand } from "../../command.ts";
import { KubectlError } from "../../failures.ts";
import { filled, type Json } from "../../objects/json.ts";
import type { Session } from "../../session.ts";
import { generator } from "./generator.ts";

type Pair = readonly [key: string, value: Buffer];

const DATA_FLAGS = [
  flag.strings("from-literal", "key=value", { whole: true }),
  flag.strings("from-file", "a file, key=file, or a directory"),
  flag.strings("from-env-file", "a file of key=value lines"),
];
const KEY_RULE =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

function literal(pair: string): Pair {
  const match = /^([^=]+)=(.*)$/s.exec(pair);
  if (match === null) throw new KubectlError(`invalid literal source ${pair}, expected key=value`);
  return [match[1]!, Buffer.from(match[2]!.replace(/^(["'])(.*)\1$/s, "$2"))];
}

function isDirectory({ io }: Session, path: string): boolean {
  const state = statSync(io.path(path), { throwIfNoEntry: false });
  if (state === undefined) throw new KubectlError(`error reading ${path}: no such file or directory`);
  return state.isDirectory();
}

function files(session: Session, source: string): Pair[] {
  const [, key = basename(source), path = source] = /^([^=]+)=(.+)$/.exec(source) ?? [];
  if (!isDirectory(session, path)) return [[key, session.read(path)]];
  const entries = readdirSync(session.io.path(path), { withFileTypes: true }).filter((entry) => entry.isFile());
  return entries.map(({ name }) => [name, session.read(join(path, name))]);
}

/** A name without a value takes it from the environment. */
function variables(session: Session, path: string): Pair[] {
  if (isDirectory(session, path)) throw new KubectlError("env config file cannot be a directory");
  return new TextDecoder()
    .decode(session.read(path))
    .split(/\r?\n/)
    .flatMap((line): Pair[] => {
      const [, key, value] = /^\s*([^#=\s][^=]*)(?:=(.*))?$/.exec(line) ?? [];
      return key === undefined ? [] : [[key, Buffer.from(value ?? session.io.env[key] ?? "")]];
    });
}

function pairsOf(session: Session, kind: "ConfigMap" | "Secret", name: string): Pair[] {
  const { flags } = session;
  const plain = [
    ...flags.strings("from-file").flatMap((one) => files(session, one)),
    ...flags.strings("from-literal").map(literal),
  ];
  if (plain.length > 0 && flags.changed("from-env-file"))
    throw new KubectlError("from-env-file cannot be combined with from-file or from-literal");
  const pairs = [...plain, ...flags.strings("from-env-file").flatMap((one) => variables(session, one))];
  const seen = new Set<string>();
  for (const [key] of pairs) {
    if (!/^[-.\w]+$/.test(key))
      throw new KubectlError(
        `"${key}" is not ${kind === "Secret" ? "" : "a "}valid key name for a ${kind}${kind === "Secret" ? "" : ":"} ${KEY_RULE}`,
      );
    if (seen.has(key))
      throw new KubectlError(
        kind === "Secret"
          ? `cannot add key ${key}, another key by that name already exists`
          : `cannot add key "${key}", another key by that name already exists in Data for ConfigMap "${name}"`,
      );
    seen.add(key);
  }
  return pairs;
}

const as = (encoding: BufferEncoding, pairs: readonly Pair[]): Json =>
  Object.fromEntries(pairs.map(([key, value]) => [key, value.toString(encoding)]));

export const configMap = generator({
  name: "configmap",
  aliases: ["cm"],
  type: ["v1", "ConfigMap"],
  short: "Create a config map from files or literals",
  failed: "configmap:",
  flags: DATA_FLAGS,
  make(session, name) {
    const pairs = pairsOf(session, "ConfigMap", name);
    const texts = pairs.filter(([, value]) => isUtf8(value));
    const others = pairs.filter((pair) => !texts.includes(pair));
    return filled({ data: as("utf8", texts), binaryData: as("base64", others) });
  },
});

const SECRET = { type: ["v1", "Secret"], failed: "secret" } as const;

const generic = generator({
  ...SECRET,
  name: "generic",
  short: "Create a secret from files or literals",
  flags: [...DATA_FLAGS, flag.string("type", "the secret's type")],
  make: (session, name) =>
    filled({ data: as("base64", pairsOf(session, "Secret", name)), type: session.flags.string("type") }),
});

const tls = generator({
  ...SECRET,
  name: "tls",
  short: "Create a TLS secret from a certificate and its key",
  flags: [flag.string("cert", "path of the certificate"), flag.string("key", "path of the private key")],
  make(session) {
    const paths = [session.flags.string("cert"), session.flags.string("key")] as const;
    if (paths.includes("")) throw new KubectlError("key and cert must be specified");
    try {
      const [cert, key] = paths.map((path) => session.read(path, `Cannot read file ${path}, `)) as [Buffer, Buffer];
      checkPair({ cert, key });
      return {
        data: { "tls.crt": cert.toString("base64"), "tls.key": key.toString("base64") },
        type: "kubernetes.io/tls",
      };
    } catch (error) {
      throw error instanceof TlsError ? new KubectlError(error.message) : error;
    }
  },
});

const dockerRegistry = generator({
  ...SECRET,
  name: "docker-registry",
  short: "Create a secret for pulling images from a registry",
  flags: [
    flag.string("docker-server", "the registry", { default: "https://index.docker.io/v1/" }),
    ...["username", "password", "email"].map((name) => flag.string(`docker-${name}`, `the ${name} for the registry`)),
  ],
  make({ flags }) {
    const [server, username, password, email] = ["server", "username", "password", "email"].map((name) =>
      flags.string(`docker-${name}`),
    );
    if (!server || !username || !password)
      throw new KubectlError(
        "either --from-file or the combination of --docker-username, --docker-password and --docker-server is required",
      );
    const entry = filled({
      username,
      password,
      email,
      auth: Buffer.from(`${username}:${password}`).toString("base64"),
    });
    return {
      data: { ".dockerconfigjson": Buffer.from(goJson({ auths: { [server]: entry } })).toString("base64") },
      type: "kubernetes.io/dockerconfigjson",
    };
  },
});

export const secret: KubectlCommand = {
  name: "secret",
  short: "Create a secret",
  commands: [dockerRegistry, generic, tls],
};
