/** Restores zap's JSON from the other forms of a record, so that rules and redaction need to know only one. */

/** A terminal turns tabs into spaces, and rsyslog into "#011". */
const TAB = String.raw`(?:[\t ]{1,8}|#011)`;
/** `--log-format console`: the time, the level, the logger's name and the caller. The message and the fields follow. */
const CONSOLE = new RegExp(
  String.raw`^(?:(\d[\d:.TZe+-]{9,40})${TAB})?(debug|info|warn|error|d?panic|fatal)${TAB}(?:([\w.-]{1,64})${TAB})?([\w@./-]{1,256}\.go:\d{1,6})${TAB}?`,
);
const CONSOLE_FIELDS = new RegExp(String.raw`${TAB}?\{(?="[^"]{1,64}":)`);
const STRING_OR_SPACE = /("[^"\\]*(?:\\.[^"\\]*)*"?)| +/g;
/** The first cell of a row that has a doubled quote. The cells before it are short, such as times and names. */
const CELL = /^(?:(?:"[^"]{0,256}"|[^",;\t={]{0,256})[,;\t]){0,16}?"((?=[^"]{1,512}"")(?:[^"]|"")*)(?:"(?:[,;\t]|$)|$)/;

export function asZap(text: string): string {
  if (text.startsWith('{"level"')) return text;
  return fromConsole(text) ?? fromString(text) ?? fromCell(text) ?? text;
}

function fromConsole(text: string): string | undefined {
  const match = CONSOLE.exec(text);
  if (match === null) return undefined;
  const [header, ts, level, logger, caller] = match;
  const rest = text.slice(header.length);
  const fields = CONSOLE_FIELDS.exec(rest);
  const json = JSON.stringify({ level, ts, logger, caller, msg: rest.slice(0, fields?.index) });
  if (fields === null) return json;
  return `${json.slice(0, -1)},${rest.slice(fields.index + fields[0].length).replace(STRING_OR_SPACE, "$1")}`;
}

/** For zap inside a string of an unknown or truncated wrapper. */
function fromString(text: string): string | undefined {
  const start = text.indexOf('{\\"level\\"');
  // In a line of etcd itself, this is part of a user's key.
  if (start < 0 || /"caller"|request|key:/.test(text.slice(0, start))) return undefined;
  return text.slice(start).replace(/\\(["\\])/g, "$1");
}

/** For a row of CSV that was copied without the header row. */
function fromCell(text: string): string | undefined {
  if (!text.includes('""')) return undefined;
  const cell = CELL.exec(text);
  if (cell === null) return undefined;
  const line = cell[1]!.replaceAll('""', '"');
  return fromConsole(line) ?? line;
}
