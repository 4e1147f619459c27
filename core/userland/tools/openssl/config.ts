/** Parses openssl configuration files (config(5ssl)): sections of names and values, in file order. */
import { OpensslError } from "./options.ts";

export type Section = ReadonlyMap<string, string>;

export interface Config {
  section(name: string): Section | undefined;
  /** looks in the section and then in the default section, as openssl does */
  value(section: string, name: string): string | undefined;
}

/** The section for values before the first section header. */
const TOP = "default";

export interface ConfigReader {
  /** the command and the file, for error messages */
  readonly command: string;
  readonly file: string;
  /** for $ENV::NAME */
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** @throws OpensslError */
export function readConfig(text: string, { command, file, env }: ConfigReader): Config {
  const sections = new Map<string, Map<string, string>>([[TOP, new Map()]]);
  let current = TOP;
  const lookUp = (section: string, name: string): string | undefined =>
    sections.get(section)?.get(name) ?? sections.get(TOP)!.get(name);
  const lines = text.split(/\r?\n/);
  for (let at = 0; at < lines.length; at++) {
    const first = at + 1;
    let line = lines[at]!;
    while (/(^|[^\\])\\$/.test(line) && at + 1 < lines.length) line = line.slice(0, -1) + lines[++at]!;
    const fail = (why: string): OpensslError =>
      new OpensslError(
        `${command}: Error on line ${first} of config file "${file}"\nerror:configuration file routines:${why}`,
      );
    const bare = withoutComment(line).trim();
    const title = /^\[\s*([^\]]*?)\s*\]$/.exec(bare)?.[1];
    if (title !== undefined) {
      current = title;
      if (!sections.has(title)) sections.set(title, new Map());
    } else if (bare !== "") {
      const equals = bare.indexOf("=");
      if (equals < 0) throw fail("missing equal sign");
      const [, section = current, name = ""] = /^(?:(.+)::)?(.*)$/.exec(bare.slice(0, equals).trim())!;
      const value = unquoted(bare.slice(equals + 1).trim(), (of, variable) => {
        const found = of === "ENV" ? env[variable] : lookUp(of ?? current, variable);
        if (found === undefined) throw fail(`variable has no value:${variable}`);
        return found;
      });
      const target = sections.get(section) ?? new Map<string, string>();
      sections.set(section, target);
      // a repeated name takes the position of its last occurrence
      target.delete(name);
      target.set(name, value);
    }
  }
  return { section: (name) => sections.get(name), value: lookUp };
}

/** A `#` inside quotes or after a backslash does not start a comment. */
function withoutComment(line: string): string {
  return /^(?:[^#"'\\]|\\.|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|["'\\])*/.exec(line)![0];
}

const ESCAPES: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", b: "\b" };

function unquoted(text: string, variable: (section: string | undefined, name: string) => string): string {
  const part =
    /\\(.)|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|\$(?:\{(?:(\w+)::)?(\w+)\}|\((?:(\w+)::)?(\w+)\)|(?:(\w+)::)?(\w+))/g;
  return text.replace(
    part,
    (_, escaped?: string, double?: string, single?: string, ...names: (string | undefined)[]) => {
      if (escaped !== undefined) return ESCAPES[escaped] ?? escaped;
      const quoted = double ?? single;
      if (quoted !== undefined) return quoted.replace(/\\(.)/g, (__, letter: string) => ESCAPES[letter] ?? letter);
      return variable(names[0] ?? names[2] ?? names[4], names[1] ?? names[3] ?? names[5] ?? "");
    },
  );
}

/** The default configuration file. */
export const CONFIG_PATH = "/etc/ssl/openssl.cnf";

/** The default configuration: the part of Debian's file that concerns CSRs. */
export const DEFAULT_CONFIG = `[ req ]
default_bits = 2048
default_keyfile = privkey.pem
distinguished_name = req_distinguished_name
attributes = req_attributes
x509_extensions = v3_ca
string_mask = utf8only

[ req_distinguished_name ]
countryName = Country Name (2 letter code)
countryName_default = AU
countryName_min = 2
countryName_max = 2
stateOrProvinceName = State or Province Name (full name)
stateOrProvinceName_default = Some-State
localityName = Locality Name (eg, city)
0.organizationName = Organization Name (eg, company)
0.organizationName_default = Internet Widgits Pty Ltd
organizationalUnitName = Organizational Unit Name (eg, section)
commonName = Common Name (e.g. server FQDN or YOUR name)
commonName_max = 64
emailAddress = Email Address
emailAddress_max = 64

[ req_attributes ]
challengePassword = A challenge password
challengePassword_min = 4
challengePassword_max = 20
unstructuredName = An optional company name

[ usr_cert ]
basicConstraints = CA:FALSE
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid,issuer

[ v3_req ]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment

[ v3_ca ]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
`;
