/** haproxy.cfg, as far as a load balancer before API servers or etcd needs it. What haproxy knows and does not matter here is taken; a slip is refused. Pure. */

export interface Server {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly backup: boolean;
  /** undefined: it is taken to be up */
  readonly check: { readonly tls: boolean; readonly port: number; readonly everyMs: number; readonly rise: number; readonly fall: number } | undefined;
}

/** A frontend, a backend, or with `listen` both. */
export interface Proxy {
  readonly kind: string;
  readonly name: string;
  mode: string;
  balance: string;
  backend: string | undefined;
  /** of the health check; undefined: a connection is enough */
  path: string | undefined;
  /** undefined: any 2xx or 3xx */
  status: number | undefined;
  checksByTls: boolean;
  stats: boolean;
  /** after so long without a byte a connection is closed; 0: never */
  idleMs: number;
  /** how long a health check may take; 0: until the next one is due */
  checkMs: number;
  /** words of default-server */
  usual: readonly string[];
  readonly binds: { readonly host: string; readonly port: number }[];
  readonly servers: Server[];
}

const SECTIONS = /^(global|defaults|frontend|backend|listen|resolvers|userlist|peers|mailers)$/;
const IDLE =
  /^(acl|compression|description|errorfile|http-request|http-response|log|log-format|maxconn|monitor-uri|no|retries|tcp-check|tcp-request|use_backend)$/;
const WITH_VALUE = /^(ca-file|crt|downinter|fall|fastinter|inter|maxconn|maxqueue|on-marked-down|port|rise|slowstart|sni|verify|weight)$/;
const UNITS_MS: Readonly<Record<string, number>> = { "": 1, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

class LineError extends Error {}

function timeOf(text = ""): number {
  const [, count, unit = ""] = /^(\d+)(ms|s|m|h|d)?$/.exec(text) ?? [];
  if (count === undefined) throw new LineError(`unexpected character in time '${text}'`);
  return Number(count) * UNITS_MS[unit]!;
}

function placeOf(text = ""): { readonly host: string; readonly port: number } {
  const [, host = "", port] = /^(.*):(\d+)$/.exec(text) ?? [];
  if (port === undefined || Number(port) > 65_535) throw new LineError(`missing or invalid port in address '${text}'`);
  return { host, port: Number(port) };
}

function serverOf(proxy: Proxy, [name = "", address, ...own]: readonly string[]): Server {
  const words = [...proxy.usual, ...own];
  const said = new Map<string, string>();
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (!WITH_VALUE.test(word) && !/^(backup|check|check-ssl|ssl)$/.test(word))
      throw new LineError(`'server ${proxy.name}/${name}' : unknown keyword '${word}'.`);
    said.set(word, WITH_VALUE.test(word) ? (words[++at] ?? "") : "");
  }
  const place = placeOf(address);
  const number = (word: string, otherwise: number): number => Number(said.get(word) ?? otherwise);
  const check = {
    tls: said.has("check-ssl") || said.has("ssl"),
    port: number("port", place.port),
    everyMs: timeOf(said.get("inter") ?? "2s"),
    rise: number("rise", 2),
    fall: number("fall", 3),
  };
  return { name, ...place, backup: said.has("backup"), check: said.has("check") ? check : undefined };
}

function take(proxy: Proxy, keyword: string, words: readonly string[]): void {
  const [first = "", second = ""] = words;
  const path = words.find((word) => word.startsWith("/"));
  if (keyword === "mode" && !/^(tcp|http)$/.test(first)) throw new LineError(`unknown proxy mode '${first}'.`);
  if (keyword === "mode" || keyword === "balance") proxy[keyword] = first;
  else if (keyword === "bind") proxy.binds.push(...first.split(",").map(placeOf));
  else if (keyword === "default_backend") proxy.backend = first;
  else if (keyword === "default-server") proxy.usual = words;
  else if (keyword === "server") proxy.servers.push(serverOf(proxy, words));
  else if (keyword === "stats") proxy.stats = true;
  else if (keyword === "timeout" && first === "check") proxy.checkMs = timeOf(second);
  else if (keyword === "timeout") proxy.idleMs = first === "client" || first === "server" ? timeOf(second) : proxy.idleMs;
  else if (keyword === "option") proxy.path = first === "httpchk" ? (path ?? "/") : proxy.path;
  else if (keyword === "http-check") {
    proxy.path = path ?? proxy.path;
    proxy.checksByTls ||= first === "connect" && words.includes("ssl");
    if (first === "expect" && second === "status") proxy.status = Number(words[2]);
  } else if (!IDLE.test(keyword)) throw new LineError(`unknown keyword '${keyword}' in '${proxy.kind}' section`);
}

/** @returns the proxies, and what is wrong in haproxy's words */
export function readConfiguration(text: string, file: string): { readonly proxies: readonly Proxy[]; readonly alerts: readonly string[] } {
  const plain = {
    mode: "tcp",
    balance: "roundrobin",
    backend: undefined,
    path: undefined,
    status: undefined,
    checksByTls: false,
    stats: false,
    idleMs: 0,
    checkMs: 0,
    usual: [],
  };
  let defaults: Omit<Proxy, "kind" | "name" | "binds" | "servers"> = plain;
  let section: Proxy | undefined;
  const [proxies, alerts] = [[] as Proxy[], [] as string[]];
  for (const [index, line] of text.split("\n").entries()) {
    const [keyword = "", ...words] = line.replace(/#.*/, "").trim().split(/\s+/);
    try {
      if (SECTIONS.test(keyword)) {
        section = { ...(keyword === "defaults" ? plain : defaults), kind: keyword, name: words[0] ?? "", binds: [], servers: [] };
        if (keyword === "defaults") defaults = section;
        if (/end$|listen/.test(keyword)) proxies.push(section);
      } else if (keyword !== "" && section === undefined) throw new LineError(`unknown keyword '${keyword}' out of section.`);
      else if (keyword !== "" && (section!.kind === "defaults" || proxies.includes(section!))) take(section!, keyword, words);
    } catch (error) {
      if (!(error instanceof LineError)) throw error;
      alerts.push(`parsing [${file}:${index + 1}] : ${error.message}`);
    }
  }
  for (const { name, backend, mode } of proxies.filter((one) => one.backend !== undefined)) {
    const found = proxies.find((one) => one.kind !== "frontend" && one.name === backend);
    if (found === undefined) alerts.push(`Proxy '${name}': unable to find required default_backend: '${backend!}'.`);
    else if (mode === "http" && found.mode === "tcp")
      alerts.push(`http frontend '${name}' tries to use incompatible tcp backend '${backend!}' as its default backend (see 'mode').`);
  }
  return { proxies, alerts };
}
