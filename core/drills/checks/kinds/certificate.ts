/** The `certificate` check: the validity period and subject alternative names of a certificate file. */
import { X509Certificate } from "node:crypto";
import * as v from "valibot";
import { duration, text, words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { all, bad, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "certificate",
  runs: "often",
  args: ({ host }) => v.object({ host, file: text, "valid-for": v.optional(duration), names: v.optional(words) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, file: path } = args;
    const content = inspector.file(host, path);
    if (content === undefined) return bad(`${host} has no ${path}`);
    const read = new X509Certificate(content);
    const until = Date.parse(read.validTo);
    const names = (read.subjectAltName ?? "").split(/,\s*/).map((one) => one.replace(/^(DNS|IP Address):/, ""));
    const missing = args.names !== undefined ? args.names.filter((one) => !names.includes(one)) : [];
    return all(
      [
        until < inspector.now() ? bad(`${path} on ${host} expired at ${read.validTo}`) : undefined,
        args["valid-for"] !== undefined && until < inspector.now() + args["valid-for"].ms
          ? bad(
              `${path} on ${host} is valid only until ${read.validTo}; it should be valid for another ${args["valid-for"].text}`,
            )
          : undefined,
        missing.length > 0 ? bad(`${path} on ${host} is for ${list(names)}, not for ${list(missing)}`) : undefined,
      ],
      `${path} on ${host} is valid until ${read.validTo}`,
    );
  },
});
