/** curl and wget: HTTP and HTTPS between the hosts of a lab, with certificates, and etcd's releases from the lab itself. */
import type { IncomingMessage } from "node:http";
import type { ProgramIo } from "../../../programs/program.ts";
import { trustedAuthorities } from "../../../programs/trusted-authorities.ts";
import { releaseAt } from "../web/releases.ts";
import { send, WebError } from "../web/request.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { writeMade } from "./made.ts";
import { readFileSync } from "../../../ground/platform/rights/fs.ts";
import { Arguments } from "../../../programs/text/getopt.ts";

const OPTIONS =
  "request,X: output,o: write-out,w: user,u: user-agent,A: max-time,m: connect-timeout: cacert: cert,E: key: retry: silent,s show-error,S fail,f " +
  "insecure,k location,L include,i head,I verbose,v remote-name,O get,G no-buffer,N http1.1 http2 progress-bar,#";

/** May be given again and again. */
const LISTS: Readonly<Record<string, "header" | "data" | "binary" | "urlencode">> = {
  "-H": "header",
  "--header": "header",
  "-d": "data",
  "--data": "data",
  "--data-ascii": "data",
  "--data-raw": "binary",
  "--data-binary": "binary",
  "--data-urlencode": "urlencode",
};

interface Given {
  readonly options: Arguments;
  readonly headers: readonly (readonly [string, string])[];
  /** undefined where nothing is sent */
  readonly data: Buffer | undefined;
}

async function readGiven(io: ProgramIo): Promise<Given> {
  const rest: string[] = [];
  const headers: [string, string][] = [];
  const data: Buffer[] = [];
  for (let at = 0; at < io.argv.length; at++) {
    const word = io.argv[at]!;
    const joined = /^(--[a-z-]+)=(.*)$/s.exec(word) ?? /^(-[Hd])(.+)$/s.exec(word);
    const kind = LISTS[joined?.[1] ?? word];
    if (kind === undefined) {
      rest.push(word);
      continue;
    }
    const value = joined?.[2] ?? io.argv[++at] ?? "";
    if (kind === "header") headers.push([value.slice(0, value.indexOf(":")), value.slice(value.indexOf(":") + 1).trim()]);
    else if (kind === "urlencode")
      data.push(Buffer.from(value.replace(/^([^=]*=)?(.*)$/s, (_, name: string | undefined, text: string) => `${name ?? ""}${encodeURIComponent(text)}`)));
    else data.push(await dataOf(value, word !== "--data-raw", kind === "data", io));
  }
  const body = data.length === 0 ? undefined : Buffer.concat(data.flatMap((part, at) => (at === 0 ? [part] : [Buffer.from("&"), part])));
  return { options: new Arguments(rest, OPTIONS), headers, data: body };
}

async function dataOf(value: string, files: boolean, plain: boolean, io: ProgramIo): Promise<Buffer> {
  if (!files || !value.startsWith("@")) return Buffer.from(value);
  const bytes = value === "@-" ? await wholeInput(io) : readFileSync(io.path(value.slice(1)));
  return plain ? Buffer.from(bytes.toString("latin1").replace(/[\r\n]/g, ""), "latin1") : bytes;
}

async function wholeInput(io: ProgramIo): Promise<Buffer> {
  const parts: Buffer[] = [];
  for await (const part of io.stdin) parts.push(part);
  return Buffer.concat(parts);
}

const REDIRECTS_MAX = 20;

const curl: ShellCommand = async (io) => {
  const given = await readGiven(io);
  const { options } = given;
  const problem = options.unknown === undefined ? options.incomplete : undefined;
  if (options.unknown !== undefined || problem !== undefined || options.words.length === 0) {
    const words =
      options.unknown !== undefined
        ? `option ${options.unknown}: is unknown`
        : problem !== undefined
          ? `option ${problem}: requires parameter`
          : "(2) no URL specified";
    io.stderr.write(`curl: ${words}\ncurl: try 'curl --help' for more information\n`);
    return 2;
  }
  let code = 0;
  for (const url of options.words) {
    try {
      code = await transfer(url, given, io);
    } catch (error) {
      if (io.signal.aborted) return 130;
      if (!(error instanceof WebError)) throw error;
      if (!options.has("silent") || options.has("show-error")) io.stderr.write(`curl: (${error.code}) ${error.message}\n`);
      if (options.has("write-out")) io.stdout.write(written(options.value("write-out")!, 0, 0, 0));
      code = error.code;
    }
  }
  return code;
};

/** `m1:2379/health` is plain HTTP, as curl guesses. @throws WebError */
function urlOf(text: string): URL {
  const full = /^[a-z][a-z0-9+.-]*:\/\//i.test(text) ? text : `http://${text}`;
  if (!URL.canParse(full)) throw new WebError(3, "URL rejected: Malformed input to a URL function");
  return new URL(full);
}

async function transfer(address: string, { options, headers, data }: Given, io: ProgramIo): Promise<number> {
  const started = Date.now();
  const target = options.has("remote-name") ? (address.split(/[?#]/)[0]!.split("/").at(-1) ?? "") : options.value("output");
  const release = await releaseAt(address);
  if (release !== undefined) {
    if (target === undefined && io.stdout.isTerminal) throw new WebError(23, 'binary output can mess up your terminal; use "--output FILE"');
    give(release, target, io);
    if (options.has("write-out")) io.stdout.write(written(options.value("write-out")!, 200, release.length, Date.now() - started));
    return 0;
  }
  const file = (name: "cacert" | "cert" | "key", otherwise?: string): string => {
    const path = options.value(name) ?? otherwise;
    return path === undefined ? "" : io.path(path);
  };
  const user = options.value("user");
  const method = options.value("request") ?? (options.has("head") ? "HEAD" : data !== undefined && !options.has("get") ? "POST" : "GET");
  const form = data !== undefined && !options.has("get") && !headers.some(([name]) => name.toLowerCase() === "content-type");
  let url = urlOf(address);
  if (options.has("get") && data !== undefined) url.search = `${url.search === "" ? "?" : `${url.search}&`}${data.toString()}`;
  for (let hop = 0; ; hop++) {
    const answer = await send(
      {
        url,
        method,
        headers: [
          ...(form ? [["content-type", "application/x-www-form-urlencoded"] as const] : []),
          ...(user === undefined ? [] : [["authorization", `Basic ${Buffer.from(user).toString("base64")}`] as const]),
          ...headers,
        ],
        body: options.has("get") ? undefined : data,
        ca: file("cacert", trustedAuthorities(io)),
        cert: file("cert"),
        key: file("key"),
        insecure: options.has("insecure"),
        timeoutMs: Number(options.value("max-time") ?? options.value("connect-timeout") ?? 0) * 1000,
        signal: io.signal,
      },
      io.addressBook,
    );
    const status = answer.statusCode ?? 0;
    const next = answer.headers.location;
    if (options.has("verbose")) tellVerbosely(url, method, answer, io);
    if (next !== undefined && status >= 300 && status < 400 && options.has("location")) {
      answer.resume();
      if (hop >= REDIRECTS_MAX) throw new WebError(47, `Maximum (${REDIRECTS_MAX}) redirects followed`);
      url = new URL(next, url);
      continue;
    }
    if (options.has("fail") && status >= 400) {
      answer.resume();
      throw new WebError(22, `The requested URL returned error: ${status}`);
    }
    const head = options.has("include") || options.has("head") ? headOf(answer) : "";
    const size = await receive(answer, head, target, io);
    if (options.has("write-out")) io.stdout.write(written(options.value("write-out")!, status, size, Date.now() - started));
    return 0;
  }
}

function headOf(answer: IncomingMessage): string {
  const lines: string[] = [];
  for (let at = 0; at < answer.rawHeaders.length; at += 2) lines.push(`${answer.rawHeaders[at]!}: ${answer.rawHeaders[at + 1]!}`);
  return `${[`HTTP/${answer.httpVersion} ${answer.statusCode!} ${answer.statusMessage ?? ""}`, ...lines].join("\r\n")}\r\n\r\n`;
}

function tellVerbosely(url: URL, method: string, answer: IncomingMessage, io: ProgramIo): void {
  const { host } = io.addressBook.resolve({ host: url.hostname, port: 0 });
  const lines = [
    `* Connected to ${url.hostname} (${host}) port ${url.port || (url.protocol === "https:" ? 443 : 80)}`,
    `> ${method} ${url.pathname}${url.search} HTTP/1.1`,
    `> Host: ${url.host}`,
    ">",
  ];
  io.stderr.write(
    `${[
      ...lines,
      ...headOf(answer)
        .trimEnd()
        .split("\r\n")
        .map((line) => `< ${line}`),
      "<",
    ].join("\n")}\n`,
  );
}

/** What streams (a watch, a followed log) is shown as it comes. */
async function receive(answer: IncomingMessage, head: string, target: string | undefined, io: ProgramIo): Promise<number> {
  const parts: Buffer[] = [];
  let size = 0;
  if (target === undefined) io.stdout.write(head);
  try {
    for await (const part of answer as AsyncIterable<Buffer>) {
      size += part.length;
      if (target === undefined) io.stdout.write(part);
      else parts.push(part);
    }
  } catch (error) {
    if (io.signal.aborted) throw error;
    throw new WebError(18, `transfer closed with outstanding read data remaining`);
  }
  if (target !== undefined) give(Buffer.concat([Buffer.from(head), ...parts]), target, io);
  return size;
}

function give(data: Buffer, target: string | undefined, io: ProgramIo): void {
  if (target === undefined || target === "-") {
    io.stdout.write(data);
    return;
  }
  if (target === "/dev/null") return;
  try {
    writeMade(io, target, Buffer.from(data));
  } catch {
    throw new WebError(23, `Failure writing output to destination: ${target}`);
  }
}

/** --write-out's text with its variables. */
function written(text: string, status: number, size: number, ms: number): string {
  const values: Readonly<Record<string, string>> = {
    http_code: String(status).padStart(3, "0"),
    response_code: String(status).padStart(3, "0"),
    size_download: String(size),
    time_total: (ms / 1000).toFixed(6),
  };
  return text
    .replace(/%\{(\w+)\}/g, (_, name: string) => values[name] ?? "")
    .replace(/\\n/g, "\n")
    .replace(/\\t/g, "\t");
}

const WGET =
  "output-document,O: directory-prefix,P: timeout,T: tries,t: ca-certificate: certificate: private-key: quiet,q show-progress https-only " +
  "timestamping,N no-check-certificate no-verbose n:";

/** wget says the same to curl. */
const wget: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, WGET);
  if (options.unknown !== undefined || options.incomplete !== undefined || options.words.length === 0) {
    io.stderr.write(
      options.words.length === 0
        ? "wget: missing URL\nUsage: wget [OPTION]... [URL]...\n"
        : `wget: unrecognized option '${options.unknown ?? options.incomplete!}'\n`,
    );
    return 2;
  }
  const passed = { "--cacert": "ca-certificate", "--cert": "certificate", "--key": "private-key", "--max-time": "timeout" } as const;
  for (const url of options.words) {
    const name = options.value("output-document") ?? `${options.value("directory-prefix") ?? "."}/${url.split(/[?#]/)[0]!.split("/").at(-1) || "index.html"}`;
    const flags = Object.entries(passed).flatMap(([ours, theirs]) => (options.value(theirs) === undefined ? [] : [ours, options.value(theirs)!]));
    const code = await curl({ ...io, argv: ["-sSfL", ...(options.has("no-check-certificate") ? ["-k"] : []), ...flags, "-o", name, url] }, shell);
    if (code !== 0) return code === 22 ? 8 : 4;
    if (!options.has("quiet")) io.stderr.write(`‘${name.replace(/^\.\//, "")}’ saved\n`);
  }
  return 0;
};

export const commands: Commands = { curl, wget };
