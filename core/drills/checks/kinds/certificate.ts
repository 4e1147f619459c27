/** The `certificate` check: the validity period and subject alternative names of a certificate file. */
import { X509Certificate } from "node:crypto";
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, list } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const [host, path] = [args.text("host"), args.text("file")];
  const content = inspector.file(host, path);
  if (content === undefined) return Promise.resolve(bad(`${host} has no ${path}`));
  const read = new X509Certificate(content);
  const until = Date.parse(read.validTo);
  const names = (read.subjectAltName ?? "").split(/,\s*/).map((one) => one.replace(/^(DNS|IP Address):/, ""));
  const missing = args.has("names") ? args.words("names").filter((one) => !names.includes(one)) : [];
  return Promise.resolve(
    all(
      [
        until < inspector.now() ? bad(`${path} on ${host} expired at ${read.validTo}`) : undefined,
        args.has("valid-for") && until < inspector.now() + args.ms("valid-for")
          ? bad(
              `${path} on ${host} is valid only until ${read.validTo}; it should be valid for another ${args.text("valid-for")}`,
            )
          : undefined,
        missing.length > 0 ? bad(`${path} on ${host} is for ${list(names)}, not for ${list(missing)}`) : undefined,
      ],
      `${path} on ${host} is valid until ${read.validTo}`,
    ),
  );
};

export const kind: CheckKind = {
  name: "certificate",
  takes: { host: "host!", file: "text!", "valid-for": "duration", names: "words" },
  evaluate,
};
