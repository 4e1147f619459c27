/**
 * A received TLS alert as OpenSSL names it. The name is derived from the alert's number, because the text of the error
 * depends on the runtime: Node is built with OpenSSL, Electron with BoringSSL.
 */

/** By number: the protocol that OpenSSL puts before the name, and the name. */
const ALERTS: Readonly<Record<number, readonly [protocol: string, name: string]>> = {
  10: ["sslv3", "unexpected message"],
  20: ["sslv3", "bad record mac"],
  22: ["tlsv1", "record overflow"],
  40: ["sslv3", "handshake failure"],
  42: ["sslv3", "bad certificate"],
  43: ["sslv3", "unsupported certificate"],
  44: ["sslv3", "certificate revoked"],
  45: ["sslv3", "certificate expired"],
  46: ["sslv3", "certificate unknown"],
  47: ["sslv3", "illegal parameter"],
  48: ["tlsv1", "unknown ca"],
  49: ["tlsv1", "access denied"],
  50: ["tlsv1", "decode error"],
  51: ["tlsv1", "decrypt error"],
  70: ["tlsv1", "protocol version"],
  71: ["tlsv1", "insufficient security"],
  80: ["tlsv1", "internal error"],
  86: ["tlsv1", "inappropriate fallback"],
  109: ["tlsv13", "missing extension"],
  116: ["tlsv13", "certificate required"],
  120: ["tlsv1", "no application protocol"],
};

/** OpenSSL's error code for an alert is this plus the alert's number. */
const FIRST_ALERT_CODE = 0x0a_00_03_e8;

/** @returns undefined if the error is not a received alert */
export function alertNumber(error: Error): number | undefined {
  const number = /SSL alert number (\d+)/.exec(error.message)?.[1];
  return number === undefined ? undefined : Number(number);
}

/**
 * @returns the alert's name ("unknown ca") and the line that `openssl` prints; undefined if the error is not a received
 *   alert
 */
export function opensslAlert(error: Error): { readonly name: string; readonly line: string } | undefined {
  const number = alertNumber(error);
  if (number === undefined) return undefined;
  const [protocol, name] = ALERTS[number] ?? ["tlsv1", `number ${number}`];
  const code = (FIRST_ALERT_CODE + number).toString(16).toUpperCase().padStart(8, "0");
  return { name, line: `error:${code}:SSL routines:ssl3_read_bytes:${protocol} alert ${name}` };
}

/**
 * Whether the server responded in plain text. OpenSSL writes the reason with spaces, BoringSSL in capitals with
 * underscores.
 */
export const isPlainTextAnswer = (error: Error): boolean => /wrong[ _]version[ _]number/i.test(error.message);
