/** Fixed output: the version, and the templates of `cfssl print-defaults`. */
import { type Call, tooFewArguments } from "./call.ts";

export const VERSION = "Version: 1.6.5\nRuntime: partial implementation by Quorum Lab\n";

const profile = (purpose: string): object => ({ expiry: "8760h", usages: ["signing", "key encipherment", purpose] });

const DEFAULTS: Readonly<Record<string, object>> = {
  config: {
    signing: { default: { expiry: "168h" }, profiles: { www: profile("server auth"), client: profile("client auth") } },
  },
  csr: {
    CN: "example.net",
    hosts: ["example.net", "www.example.net"],
    key: { algo: "ecdsa", size: 256 },
    names: [{ C: "US", ST: "CA", L: "San Francisco" }],
  },
};

export function printDefaults({ io, flags }: Call): void {
  const [kind] = flags.args;
  if (kind === undefined) throw tooFewArguments();
  const text = Object.hasOwn(DEFAULTS, kind) ? DEFAULTS[kind] : undefined;
  io.stdout.write(
    text === undefined
      ? `Default configurations are available for:\n${Object.keys(DEFAULTS)
          .map((name) => `\t${name}\n`)
          .join("")}`
      : `${JSON.stringify(text, undefined, 4)}\n\n`,
  );
}
