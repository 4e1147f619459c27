/** The subject of a CSR, taken from -subj, a configuration file or prompts. */
import { type NamePart, attributeType } from "../../../base/tls/distinguished-name.ts";
import type { Attribute } from "../../../base/tls/signed.ts";
import { readStdinLine } from "../../../programs/password-prompt.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { Config, Section } from "./config.ts";
import { OpensslError } from "./options.ts";

/** The maximum length of each attribute in bytes (RFC 5280, appendix A.1). */
const MOST: Readonly<Record<string, number>> = {
  "2.5.4.3": 64,
  "2.5.4.6": 2,
  "2.5.4.7": 128,
  "2.5.4.8": 128,
  "2.5.4.10": 64,
  "2.5.4.11": 64,
  "1.2.840.113549.1.9.1": 128,
};

const fits = ({ type, value }: NamePart): boolean =>
  Buffer.byteLength(value) <= (MOST[type] ?? Number.POSITIVE_INFINITY);
const tooLong = ({ type }: NamePart): string =>
  `error:asn1 encoding routines:string too long:maxsize=${MOST[type] ?? 0}`;

/**
 * @param text such as "/O=etcd/CN=m1". A plus sign joins attributes into one set, and a backslash escapes the next
 * character.
 * @throws OpensslError
 */
export function subjectOf(io: ProgramIo, text: string): NamePart[] {
  if (!text.startsWith("/")) {
    const format = "/type0=value0/type1=value1/type2=... where characters may be escaped by \\.";
    throw new OpensslError(
      `req: subject name is expected to be in the format ${format} This name is not in that format: '${text}'`,
    );
  }
  const parts: NamePart[] = [];
  for (const [, mark, given] of text.matchAll(/([/+])((?:[^/+\\]|\\.)*)/gs)) {
    if (given === "") continue;
    const equals = given!.indexOf("=");
    const name = given!.slice(0, equals < 0 ? undefined : equals);
    if (equals < 0) throw new OpensslError(`req: Missing '=' after RDN type string '${name}' in subject name string`);
    const type = attributeType(name.trim());
    const value = given!.slice(equals + 1).replace(/\\(.)/gs, "$1");
    if (type === undefined) io.stderr.write(`req warning: Skipping unknown subject name attribute "${name}"\n`);
    else if (value === "")
      io.stderr.write(`req warning: No value provided for subject name attribute "${name}", skipped\n`);
    else {
      const part = { type, value, joined: mark === "+" && parts.length > 0 };
      if (!fits(part))
        throw new OpensslError(`${tooLong(part)}\nreq: Error adding subject name attribute "/${name}=${value}"`);
      parts.push(part);
    }
  }
  return parts;
}

const FAILED = "Error making certificate request";
const NOTHING = `Error: No objects specified in config file\n${FAILED}`;

/** A prefix as in "0.organizationName" allows an attribute to be repeated. */
const bareName = (name: string): string => name.replace(/^[^.:,]*[.:,](?=.)/, "").replace(/^\+/, "");

/** The subject from a configuration file with "prompt = no". */
function reportedName(section: Section): NamePart[] {
  return [...section].map(([name, value]) => {
    const type = attributeType(bareName(name));
    if (type === undefined)
      throw new OpensslError(`${FAILED}\nerror:x509 certificate routines:invalid field name:name=${bareName(name)}`);
    const part = { type, value, joined: name.startsWith("+") };
    if (!fits(part)) throw new OpensslError(`${FAILED}\n${tooLong(part)}`);
    return part;
  });
}

/**
 * Prompts until the answer has a valid length. A period means an empty value. @param quiet use the default without
 * prompting
 */
async function ask(io: ProgramIo, section: Section, name: string, quiet: boolean): Promise<string> {
  const preset = section.get(`${name}_value`);
  if (preset !== undefined) return preset;
  const otherwise = section.get(`${name}_default`) ?? "";
  const [least, most] = [
    Number(section.get(`${name}_min`) ?? 0),
    Number(section.get(`${name}_max`) ?? Number.POSITIVE_INFINITY),
  ];
  for (;;) {
    if (!quiet) io.stderr.write(`${section.get(name) ?? name} [${otherwise}]:`);
    const line = quiet ? "" : await readStdinLine(io);
    if (line === undefined) throw new OpensslError(FAILED);
    if (line === ".") return "";
    const answer = line === "" ? otherwise : line;
    const length = Buffer.byteLength(answer);
    if (answer === "" || (length >= least && length <= most)) return answer;
    io.stderr.write(
      length < least
        ? `String too short, must be at least ${least} bytes long\n`
        : `String too long, must be at most ${most} bytes long\n`,
    );
  }
}

const INTRODUCTION = `You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----
`;

const questionsOf = (section: Section): string[] =>
  [...section.keys()].filter((name) => !/_(default|min|max|value)$/.test(name));

/**
 * The subject that the configuration specifies or prompts for. @param place its section for CSRs @throws OpensslError
 */
export async function configuredName(
  io: ProgramIo,
  config: Config,
  place: string,
  quiet: boolean,
): Promise<NamePart[]> {
  const title = config.value(place, "distinguished_name");
  const section = title === undefined ? new Map<string, string>() : config.section(title);
  if (section === undefined) throw new OpensslError(`Unable to get '${title!}' section\n${FAILED}`);
  if (config.value(place, "prompt") === "no") {
    if (section.size === 0) throw new OpensslError(NOTHING);
    return reportedName(section);
  }
  if (!quiet) io.stderr.write(INTRODUCTION);
  const parts: NamePart[] = [];
  for (const name of questionsOf(section)) {
    const type = attributeType(bareName(name));
    const value = type === undefined ? "" : await ask(io, section, name, quiet);
    if (value !== "") parts.push({ type: type!, value });
  }
  if (parts.length === 0) throw new OpensslError(NOTHING);
  return parts;
}

/** Additional CSR attributes, if the configuration requests them. */
export async function configuredAttributes(
  io: ProgramIo,
  config: Config,
  place: string,
  quiet: boolean,
): Promise<Attribute[]> {
  const section = config.section(config.value(place, "attributes") ?? "");
  if (section === undefined || quiet || config.value(place, "prompt") === "no") return [];
  io.stderr.write("\nPlease enter the following 'extra' attributes\nto be sent with your certificate request\n");
  const attributes: Attribute[] = [];
  for (const name of questionsOf(section)) {
    const value = await ask(io, section, name, false);
    if (value !== "") attributes.push({ name, value });
  }
  return attributes;
}
