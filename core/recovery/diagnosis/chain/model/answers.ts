/** What curl and kubectl reported. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { evidenceText } from "../../logs/redaction.ts";
import type { Section } from "../observe/transcript.ts";

export type Failure = "name" | "connection" | "certificate" | "protocol" | "unauthorized" | "forbidden" | "other";

export interface Answer {
  /** the last word of the section's title */
  readonly target: string;
  /** undefined if the request succeeded */
  readonly failure: Failure | undefined;
  /** of HTTP; 0 if there was no response, and always for kubectl */
  readonly status: number;
  readonly body: string;
  /** by the server's clock */
  readonly date: number | undefined;
  readonly evidence: Evidence;
}

/** The first that matches decides. */
const FAILURES: readonly (readonly [Failure, RegExp])[] = [
  ["name", /dial tcp: lookup |Could not resolve host|Resolving timed out/],
  ["protocol", /HTTP response to HTTPS client|wrong version number|packet length too long|Empty reply from server/],
  ["certificate", /x509: |tls: |SSL certificate|SSL: |alert |client certificate|private key|unable to load root/],
  ["unauthorized", /Unauthorized|provide credentials|^HTTP 401/],
  ["forbidden", /Forbidden|^HTTP 403/],
  ["connection", /refused|no route|unreachable|[tT]imeout|timed out|deadline exceeded|EOF|reset by peer|^curl: /],
];

const failureIn = (text: string): Failure => FAILURES.find(([, pattern]) => pattern.test(text))?.[0] ?? "other";

export function webAnswer({ title, lines }: Section): Answer {
  const target = title.at(-1)!;
  const status = Number(/^HTTP\/\S+ (\d+)/.exec(lines[0] ?? "")?.[1] ?? 0);
  const bodyLines = lines.slice(Math.max(0, lines.indexOf("")) + 1);
  const body = bodyLines.join("\n");
  // Kubernetes lists every check of a health endpoint, and marks those that fail.
  const failed = bodyLines.filter((line) => line.startsWith("[-]"));
  const reason = failed.length > 0 ? failed.join(", ") : (/"message": ?"(.*)"/.exec(body)?.[1] ?? body);
  const text =
    status === 0 ? (lines.find((line) => line.startsWith("curl:")) ?? "no response") : `HTTP ${status} ${reason}`;
  const date = lines.find((line) => /^date: /i.test(line));
  return {
    target,
    status,
    body,
    failure: status >= 200 && status < 400 ? undefined : status < 404 ? failureIn(text) : "other",
    date: date === undefined ? undefined : Date.parse(date.slice("date: ".length)),
    evidence: { file: target, text: evidenceText(text.trim()) },
  };
}

/** @param source what the evidence calls the request */
export function kubectlAnswer({ title, lines, status }: Section, source: string): Answer {
  const body = lines.join("\n");
  const text = lines.findLast((line) => line !== "") ?? "The request timed out.";
  return {
    target: title.at(-1)!,
    status: 0,
    body,
    failure: status === 0 ? undefined : /^Error from server \((?!Forbidden)/.test(text) ? "other" : failureIn(text),
    date: undefined,
    evidence: { file: source, text: status === 0 ? "It answers." : evidenceText(text) },
  };
}

export const works = (answer: Answer | undefined): boolean => answer !== undefined && answer.failure === undefined;

/** @returns undefined unless the body is JSON */
export function jsonOf(answer: Answer | undefined): unknown {
  try {
    return JSON.parse(answer?.body.split("\n").find((line) => line.startsWith("{")) ?? "");
  } catch {
    return undefined;
  }
}

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** @param text a URL, or HOST:PORT */
export function addressOf(text: string): Address {
  const url = URL.parse(text.includes("://") ? text : `https://${text}`);
  return { host: url?.hostname ?? "", port: Number(url?.port || (url?.protocol === "http:" ? 80 : 443)) };
}
