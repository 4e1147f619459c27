/** openssl req: creates CSRs and self-signed certificates. */
import { type KeyObject, createPublicKey, type X509Certificate } from "node:crypto";
import { derName } from "../../../base/tls/distinguished-name.ts";
import { type Extension, standardKeyId } from "../../../base/tls/extensions.ts";
import { pem } from "../../../base/tls/self-signed.ts";
import { type Attribute, type ReadRequest, readRequest, signRequest, signerOf } from "../../../base/tls/signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { certificateText, requestText } from "./certificate-text.ts";
import { CONFIG_PATH, type Config, DEFAULT_CONFIG, readConfig } from "./config.ts";
import { type ExtensionSource, checkExtensions, extensionsOf, withExtensions } from "./extension-config.ts";
import { openInput, writeOutput, writePrivate } from "./files.ts";
import { type CertificateTemplate, digestOf, issue, loadCa, randomSerial, serialOf } from "./issue.ts";
import { modulusLine } from "./key-text.ts";
import { nameText, subjectText } from "./name-text.ts";
import { DIGESTS, OpensslError, type OpensslOptions, readOpenssl } from "./options.ts";
import { loadPrivateKey, makeKey, privateKeyText } from "./private-keys.ts";
import { loadRequest } from "./requests.ts";
import { configuredAttributes, configuredName, subjectOf } from "./subject.ts";
import { existsSync } from "../../../base/platform/permissions/fs.ts";
import { hostTime } from "../../../programs/host-time.ts";

const VALUED =
  "in out config section subj days key keyout newkey pkeyopt set_serial addext extensions reqexts passin passout reqopt CA CAkey";
const PLAIN = `new x509 verify text noout subject pubkey modulus batch nodes noenc utf8 ${DIGESTS}`;
const DEFAULT_DAYS = 30;

/** The options, and the configuration's section for CSRs. */
interface Order {
  readonly io: ProgramIo;
  readonly options: OpensslOptions;
  readonly config: Config;
  /** the name of that section */
  readonly place: string;
}

export async function req(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("req", argv, VALUED, PLAIN);
  const file =
    options.value("config") ?? io.env.OPENSSL_CONF ?? (existsSync(io.path(CONFIG_PATH)) ? CONFIG_PATH : undefined);
  const config = readConfig(file === undefined ? DEFAULT_CONFIG : (await openInput(io, file)).toString(), {
    command: "req",
    file: file ?? CONFIG_PATH,
    env: io.env,
  });
  const order = { io, options, config, place: options.value("section") ?? "req" };
  const extensions = checkedExtensions(order);
  const isNew = options.has("new") || options.has("newkey") || (options.has("x509") && !options.has("in"));
  const key = await signingKey(order, isNew);
  const asked = isNew ? undefined : await loadRequest(io, options.value("in"), "Unable to load X509 request");
  if (options.has("x509") || options.has("CA")) {
    const subject = asked?.subject ?? (await subjectFor(order));
    return show(order, await selfSigned(order, subject, key, asked?.publicKey, extensions));
  }
  return show(order, asked ?? (await newRequest(order, key!, extensions)));
}

type MadeExtensions = (source: ExtensionSource) => Extension[];

/**
 * The extensions from the configuration, followed by those from the command line. They are validated before any other
 * work.
 */
function checkedExtensions({ options, config, place }: Order): MadeExtensions {
  const [kind, option, setting] = options.has("x509")
    ? (["x509", "extensions", "x509_extensions"] as const)
    : (["request", "reqexts", "req_extensions"] as const);
  const name = options.value(option) ?? config.section(place)?.get(setting);
  const section = name === undefined ? undefined : config.section(name);
  if (name !== undefined) checkExtensions(section, name, config, `Error checking ${kind} extension section ${name}`);
  const added = new Map<string, string>();
  for (const text of options.values("addext")) {
    const [, extension = text, value] = /^\s*([^=]+?)\s*=\s*(.*)$/s.exec(text) ?? [];
    if (value === undefined || added.has(extension))
      throw new OpensslError(`Duplicate extension: ${text}\nreq: Use -help for summary.`);
    added.set(extension, value);
  }
  checkExtensions(added, "default", config, "Error checking extensions defined using -addext");
  return (source) =>
    withExtensions(
      section === undefined
        ? []
        : extensionsOf(section, name!, source, `Error adding ${kind} extensions from section ${name!}`),
      extensionsOf(added, "default", source, "Error adding extensions defined via -addext"),
    );
}

/** The given key, or a new key, which is written immediately. */
async function signingKey(order: Order, isNew: boolean): Promise<KeyObject | undefined> {
  const { io, options, config, place } = order;
  if (options.has("key")) return loadPrivateKey(io, options.value("key"), "private key", options.value("passin"));
  if (!isNew) return undefined;
  const [kind = "rsa", size] = (options.value("newkey") ?? "rsa").replace(/^(?=\d)/, "rsa:").split(":");
  if (!/^(rsa|ec|ed25519)$/i.test(kind)) throw new OpensslError("Error allocating keygen context");
  const bits = size ?? config.value(place, "default_bits") ?? "2048";
  const key = await makeKey(kind, [`rsa_keygen_bits:${bits}`, ...options.values("pkeyopt")]).catch(() => undefined);
  if (key === undefined) throw new OpensslError(`req: Error generating ${kind} key`);
  const open = options.has("nodes") || options.has("noenc") || config.value(place, "encrypt_key") === "no";
  const text = await privateKeyText(io, key, "pkcs8", open ? undefined : "des-ede3-cbc", options.value("passout"));
  writePrivate(io, "req", options.value("keyout") ?? config.value(place, "default_keyfile"), text);
  io.stderr.write("-----\n");
  return key;
}

async function subjectFor({ io, options, config, place }: Order): Promise<Buffer> {
  const given = options.value("subj");
  return derName(
    given === undefined ? await configuredName(io, config, place, options.has("batch")) : subjectOf(io, given),
  );
}

async function newRequest(order: Order, key: KeyObject, extensions: MadeExtensions): Promise<ReadRequest> {
  const { io, options, config, place } = order;
  const subject = await subjectFor(order);
  const attributes: Attribute[] = options.has("subj")
    ? []
    : await configuredAttributes(io, config, place, options.has("batch"));
  const publicKey = createPublicKey(key);
  const asked = extensions({ config, subjectKeyId: standardKeyId(publicKey), issuer: undefined });
  return readRequest(
    signRequest(
      { subject, publicKey, attributes, extensions: asked },
      signerOf(key, digestOf(options, config.value(place, "default_md"))),
    ),
  );
}

async function selfSigned(
  { io, options, config, place }: Order,
  subject: Buffer,
  key: KeyObject | undefined,
  publicKey: KeyObject | undefined,
  extensions: MadeExtensions,
): Promise<X509Certificate> {
  const signer = options.has("CA") ? await loadCa(io, options) : key;
  if (signer === undefined) throw new OpensslError("Must provide a signature key using -key or provide -CA / -CAkey");
  const serial = options.value("set_serial");
  const wanted: CertificateTemplate = {
    subject,
    publicKey: publicKey ?? createPublicKey(key!),
    serial: serial === undefined ? randomSerial() : serialOf("req", serial),
    notBefore: new Date(hostTime(io)),
    days: options.number("days", DEFAULT_DAYS),
    digest: digestOf(options, config.value(place, "default_md")),
    config,
    extensions,
  };
  return issue(wanted, signer);
}

function show({ io, options }: Order, made: ReadRequest | X509Certificate): number {
  const isRequest = "holds" in made;
  if (options.has("verify") && isRequest) {
    io.stderr.write(
      made.holds
        ? "Certificate request self-signature verify OK\n"
        : "Certificate request self-signature verify failure\n",
    );
    if (!made.holds) return 1;
  }
  const without = options.value("reqopt");
  const parts = [
    options.has("pubkey") ? made.publicKey.export({ type: "spki", format: "pem" }).toString() : "",
    options.has("text") ? (isRequest ? requestText(made, without) : certificateText(made, without)) : "",
    options.has("subject") ? `subject=${isRequest ? nameText(made.subject) : subjectText(made)}\n` : "",
    options.has("modulus") ? modulusLine(made.publicKey) : "",
    options.has("noout") ? "" : isRequest ? pem("CERTIFICATE REQUEST", made.raw) : pem("CERTIFICATE", made.raw),
  ];
  writeOutput(io, options.value("out"), parts.join(""));
  return 0;
}
