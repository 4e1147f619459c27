/** One curl attempt for one URL, including redirects. */
import type { IncomingMessage } from "node:http";
import { posix } from "node:path";
import { closeSync, mkdirSync } from "../../../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import { writeAll } from "../../../tools/text/write-all.ts";
import { systemCaBundle } from "../../../../programs/system-ca-bundle.ts";
import { type Downloader, releaseAt } from "../../../web/releases.ts";
import { send, WebError } from "../../../web/request.ts";
import { openWithUmask } from "../../shared/umask.ts";
import type { RequestOptions } from "./options.ts";
import type { Report } from "./report.ts";
import { hostTime } from "../../../../programs/host-time.ts";

const REDIRECTS_MAX = 50;

/** Like curl, assumes plain HTTP for `m1:2379/health`. @throws WebError */
function urlOf(text: string): URL {
  const full = /^[a-z][a-z0-9+.-]*:\/\//i.test(text) ? text : `http://${text}`;
  if (!URL.canParse(full)) throw new WebError(3, "URL rejected: Malformed input to a URL function");
  return new URL(full);
}

/** Writes the response as it arrives. The output file is created on the first write. */
class Sink {
  private file: number | undefined;

  /** @param name "-" for stdout */
  constructor(
    private readonly name: string,
    private readonly io: ProgramIo,
    private readonly makesDirectories = false,
  ) {}

  write(data: Buffer): void {
    const { name, io } = this;
    if (name === "-" || name === "/dev/stdout") return io.stdout.write(data);
    if (name === "/dev/stderr") return io.stderr.write(data);
    if (name === "/dev/null") return;
    try {
      if (this.file === undefined && this.makesDirectories)
        mkdirSync(io.path(posix.dirname(name)), { recursive: true, mode: 0o750 });
      writeAll((this.file ??= openWithUmask(io, name, "w")), data);
    } catch {
      throw new WebError(23, `Failure writing output to destination: ${name}`);
    }
  }

  close(): void {
    if (this.file !== undefined) closeSync(this.file);
  }
}

/** @param target a file name, or undefined for stdout @throws WebError */
export async function transfer(
  address: string,
  target: string | undefined,
  given: RequestOptions,
  report: Report,
  io: ProgramIo,
  host: Downloader,
): Promise<void> {
  const { options } = given;
  const body = new Sink(target ?? "-", io, options.has("create-dirs"));
  const heads = new Sink(options.value("dump-header") ?? "/dev/null", io);
  try {
    const release = await releaseAt(address, host);
    if (release !== undefined) {
      if (target === undefined && io.stdout.isTerminal)
        throw new WebError(23, 'binary output can mess up your terminal; use "--output FILE"');
      Object.assign(report, { status: 200, received: release.length, url: address });
      return body.write(release);
    }
    const answer = await followed(urlOf(address), given, report, io, (head) => {
      heads.write(head);
      if (options.has("include") || options.has("head")) body.write(head);
    });
    const refused =
      report.status >= 400 ? new WebError(22, `The requested URL returned error: ${report.status}`) : undefined;
    if (refused !== undefined && options.has("fail")) {
      answer.destroy();
      throw refused;
    }
    await receive(answer, body, report, io);
    if (refused !== undefined && options.has("fail-with-body")) throw refused;
  } finally {
    body.close();
    heads.close();
  }
}

async function followed(
  first: URL,
  { options, headers, data }: RequestOptions,
  report: Report,
  io: ProgramIo,
  onHead: (head: Buffer) => void,
): Promise<IncomingMessage> {
  const file = (name: "cacert" | "cert" | "key", otherwise?: string): string => {
    const path = options.value(name) ?? otherwise;
    return path === undefined ? "" : io.path(path);
  };
  let url = first;
  let body = options.has("get") ? undefined : data;
  if (options.has("get") && data !== undefined)
    url.search = `${url.search === "" ? "?" : `${url.search}&`}${data.toString()}`;
  for (;;) {
    const method =
      options.value("request") ??
      (options.has("head") ? "HEAD" : options.has("upload-file") ? "PUT" : body === undefined ? "GET" : "POST");
    const port = url.port || (url.protocol === "https:" ? "443" : "80");
    const resolved = options.values("resolve").map((one) => one.split(":"));
    const host =
      resolved.find(([name, its]) => (name === url.hostname || name === "*") && its === port)?.[2] ??
      url.hostname.replace(/^\[|\]$/g, "");
    report.url = url.href;
    const answer = await send(
      {
        url,
        host,
        method,
        // do not forward one server's credentials to another
        headers:
          url.origin === first.origin ? headers : headers.filter(([name]) => !/^(authorization|cookie)$/i.test(name)),
        body,
        ca: file("cacert", systemCaBundle(io)),
        cert: file("cert"),
        key: file("key"),
        insecure: options.has("insecure"),
        now: () => hostTime(io),
        timeoutMs: Number(options.value("max-time") ?? 0) * 1000,
        connectMs: Number(options.value("connect-timeout") ?? 0) * 1000,
        onReached: (moment) => report.reached(moment),
        signal: io.signal,
      },
      io.addressBook,
    );
    report.reached("starttransfer");
    const status = answer.statusCode ?? 0;
    const peer = { host: io.addressBook.resolve({ host, port: 0 }).host, port: Number(port) };
    Object.assign(report, { status, type: answer.headers["content-type"] ?? "", sent: body?.length ?? 0, peer });
    const head = headOf(answer);
    if (options.has("verbose")) {
      const asked = [
        `* Connected to ${url.hostname} (${peer.host}) port ${port}`,
        `> ${method} ${url.pathname}${url.search} HTTP/1.1`,
        `> Host: ${url.host}`,
        ">",
      ];
      io.stderr.write(`${[...asked, ...head.map((line) => `< ${line}`), "<"].join("\n")}\n`);
    }
    onHead(Buffer.from(`${head.join("\r\n")}\r\n\r\n`, "latin1"));
    const next = answer.headers.location;
    if (next === undefined || status < 300 || status >= 400 || !options.has("location")) return answer;
    answer.destroy();
    const most = Number(options.value("max-redirs") ?? REDIRECTS_MAX);
    if (report.redirects === most) throw new WebError(47, `Maximum (${most}) redirects followed`);
    report.redirects++;
    url = new URL(next, url);
    // only 307 and 308 preserve the method and body
    if (status < 307 && !options.has("upload-file")) body = undefined;
  }
}

function headOf({ httpVersion, statusCode, statusMessage = "", rawHeaders }: IncomingMessage): string[] {
  const lines = [`HTTP/${httpVersion} ${statusCode!} ${statusMessage}`];
  for (let at = 0; at < rawHeaders.length; at += 2) lines.push(`${rawHeaders[at]!}: ${rawHeaders[at + 1]!}`);
  return lines;
}

async function receive(answer: IncomingMessage, sink: Sink, report: Report, io: ProgramIo): Promise<void> {
  try {
    for await (const part of answer as AsyncIterable<Buffer>) {
      report.received += part.length;
      sink.write(part);
      await io.stdout.drained?.();
    }
  } catch (error) {
    if (io.signal.aborted || error instanceof WebError) throw error;
    throw new WebError(18, "transfer closed with outstanding read data remaining");
  }
  // an empty response creates an empty file
  sink.write(Buffer.alloc(0));
}
