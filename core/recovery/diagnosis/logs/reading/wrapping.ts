/** Decides whether a line without a header is the rest of the line before it, which a terminal or an editor wrapped. */

/** No terminal is narrower. */
const WIDTH_MIN = 40;
/** Spaces that were trimmed, and characters that take two columns. */
const WIDTH_TOLERANCE = 3;

/** Go, journalctl, tail, Python, kubeadm and etcdctl begin lines like this, and a wrap is unlikely to. */
const CERTAIN_START =
  /^(?:\{?$|goroutine \d|\[signal |\.\.\.|-- |==> |unexpected fault|flag provided|Traceback \(|\[[a-z][a-z-]{2,32}\] [A-Z]|\[ERROR |(?:error: )?error execution phase |To see the stack|\S{1,256} is (?:un)?healthy: )/;
/** A sentence, a table, one of etcd's packages or a stack frame. These also occur in the middle of a line. */
const LIKELY_START =
  /^(?:[A-Z][A-Za-z]{1,32}[ :]|(?:etcdserver|etcdmain|embed|rafthttp|raft|mvcc|wal|walpb|snap|x509|tls|pkg\/\w{1,32}|rpc error|error): |[\w.@-]{1,64}\.service: |[a-z.]{1,32}\.(?:io|com|org)\/|[+|][-+ ]|\d{1,3}(?:\.\d{1,3}){3} {2})/;
const CLOSED_JSON = /["\d\]e]\}$/;
/** A pager or a person shortened the line, so its rest does not follow. */
const SHORTENED = /(?:[>…]|\.\.\.)$/;
const UNFINISHED = /[:,=|("] ?$/;

export class Wrapping {
  /** the longest first line of a record; a line that was wrapped is about as long */
  private width = 0;
  /** the length of the last line that was taken for wrapped */
  private wrappedAt = 0;
  /** "" if nothing can continue it */
  private previous = "";
  private first = "";
  private firstRaw = "";

  /** Notes the first line of a record. Only a record with a header can be continued. */
  begin(raw: string, line: string, hasHeader: boolean): void {
    this.previous = hasHeader ? line : "";
    this.first = line;
    this.firstRaw = raw;
    if (hasHeader && line.length > this.width) this.width = line.length;
  }

  /** @param line `raw` without its decoration */
  continues(raw: string, line: string): boolean {
    const { previous } = this;
    if (previous.length < WIDTH_MIN || CLOSED_JSON.test(previous.slice(-2)) || CERTAIN_START.test(line)) return false;
    const isInJson = this.first.includes('{"') && !SHORTENED.test(previous.slice(-3));
    if (!isInJson && !this.continuesText(raw, line)) return false;
    this.wrappedAt = previous.length;
    this.previous = line;
    return true;
  }

  private continuesText(raw: string, line: string): boolean {
    const { previous } = this;
    if (indentOf(raw) > indentOf(this.firstRaw) + 1) return false;
    // An editor wraps before the word that does not fit.
    const needed = previous.length + /^\S*/.exec(line)![0].length;
    if (needed + WIDTH_TOLERANCE < Math.max(this.width, line.length)) return false;
    const isAtMargin = previous.length === this.wrappedAt || previous.length === line.length;
    return isAtMargin || UNFINISHED.test(previous.slice(-2)) || !LIKELY_START.test(line);
  }
}

function indentOf(raw: string): number {
  return /^[ \t]{0,64}/.exec(raw)![0].replaceAll("\t", "    ").length;
}
