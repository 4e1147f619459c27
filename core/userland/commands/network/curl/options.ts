/** Parses curl's command line into the request to send. */
import { readFileSync } from "../../../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import type { Arguments } from "../../../tools/text/getopt.ts";
import { piecesOf, wholeOf } from "../../../tools/text/input.ts";
import { WebError } from "../../../web/request.ts";

const REQUEST =
  "request,X: header,H: data,d,data-ascii: data-raw: data-binary: data-urlencode: json: upload-file,T: get,G head,I url: " +
  "user,u: oauth2-bearer: user-agent,A: referer,e: cookie,b:";
const CONNECTION =
  "cacert: cert,E: key: insecure,k resolve: max-time,m: connect-timeout: location,L max-redirs: " +
  "retry: retry-delay: retry-max-time: retry-connrefused retry-all-errors";
const OUTPUT =
  "output,o: remote-name,O output-dir: create-dirs dump-header,D: include,i write-out,w: silent,s show-error,S verbose,v fail,f fail-with-body version,V";
/** A lab has no proxies and only one address family. No progress is shown, and output is not buffered. */
const WITHOUT_EFFECT =
  "no-buffer,N progress-bar,# no-progress-meter globoff,g noproxy: proto: compressed ipv4,4 disable,q http1.1 http2 tlsv1,1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3";

export const OPTIONS = [REQUEST, CONNECTION, OUTPUT, WITHOUT_EFFECT].join(" ");

export interface RequestOptions {
  readonly options: Arguments;
  /** a later header replaces an earlier one with the same name; "" removes it */
  readonly headers: readonly (readonly [string, string])[];
  /** undefined if the request has no body */
  readonly data: Buffer | undefined;
}

async function fileOf(name: string, io: ProgramIo): Promise<Buffer> {
  try {
    return name === "-" ? await wholeOf(piecesOf(io, name)) : readFileSync(io.path(name));
  } catch (error) {
    if (io.signal.aborted) throw error;
    throw new WebError(26, `Failed to open ${name}`);
  }
}

const encoded = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]|%20/g, (one) =>
    one === "%20" ? "+" : `%${one.charCodeAt(0).toString(16).toUpperCase()}`,
  );

/** @returns undefined if the option supplies no data */
async function partOf(option: string, value: string, io: ProgramIo): Promise<Buffer | undefined> {
  if (option === "upload-file") return fileOf(value, io);
  if (option === "data-urlencode") {
    const [, name = "", sign, text = value] = /^([^=]*)(=)(.*)$/s.exec(value) ?? /^([^@]*)(@)(.*)$/s.exec(value) ?? [];
    return Buffer.from(
      `${name === "" ? "" : `${name}=`}${encoded(sign === "@" ? (await fileOf(text, io)).toString() : text)}`,
    );
  }
  if (!["data", "data-raw", "data-binary", "json"].includes(option)) return undefined;
  if (option === "data-raw" || !value.startsWith("@")) return Buffer.from(value);
  const bytes = await fileOf(value.slice(1), io);
  return option === "data" ? Buffer.from(bytes.toString("latin1").replace(/[\r\n]/g, ""), "latin1") : bytes;
}

/** @throws WebError */
export async function readRequestOptions(options: Arguments, io: ProgramIo): Promise<RequestOptions> {
  const parts: Buffer[] = [];
  for (const { name, value = "" } of options.given) {
    const part = await partOf(name, value, io);
    if (part !== undefined) parts.push(...(parts.length === 0 || name === "json" ? [part] : [Buffer.from("&"), part]));
  }
  const isForm = parts.length > 0 && !options.has("get") && !options.has("upload-file");
  const [user, token] = [options.value("user"), options.value("oauth2-bearer")];
  const implied: Readonly<Record<string, string | undefined>> = {
    "content-type": options.has("json") ? "application/json" : isForm ? "application/x-www-form-urlencoded" : undefined,
    accept: options.has("json") ? "application/json" : undefined,
    authorization: token !== undefined ? `Bearer ${token}` : user && `Basic ${Buffer.from(user).toString("base64")}`,
    "user-agent": options.value("user-agent"),
    referer: options.value("referer"),
    cookie: options.value("cookie"),
  };
  const headers = Object.entries(implied).filter((header): header is [string, string] => header[1] !== undefined);
  for (const value of options.values("header")) {
    for (const line of value.startsWith("@") ? (await fileOf(value.slice(1), io)).toString().split("\n") : [value]) {
      const colon = line.indexOf(":");
      if (colon > 0) headers.push([line.slice(0, colon), line.slice(colon + 1).trim()]);
    }
  }
  return { options, headers, data: parts.length === 0 ? undefined : Buffer.concat(parts) };
}
