/** Determines the enabled admission plugins, and calls webhooks. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { destination } from "../../base/platform/confinement/sockets.ts";
import { request } from "../../base/platform/confinement/http.ts";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { expectingServer, HttpsAgent } from "../../base/tls/https-agent.ts";
import {
  type AdmissionDependencies,
  OPTIONAL_PLUGINS,
  DEFAULT_PLUGINS,
} from "../../kubernetes/server/admission/index.ts";
import { aggregate } from "../../kubernetes/server/admission/write.ts";
import { namesOf, settingOf } from "../../kubernetes/settings/index.ts";
import { noticeText } from "../../kubernetes/settings/notices.ts";
import { type FlagValues, OptionsError } from "./flags.ts";
import { jsonText } from "../../kubernetes/schema/json-text.ts";

const KNOWN = [
  ...DEFAULT_PLUGINS,
  ...OPTIONAL_PLUGINS,
  ...namesOf("enable-admission-plugins"),
  ...namesOf("disable-admission-plugins"),
];

/** @throws OptionsError */
export function pluginsOf(flags: FlagValues): {
  readonly on: ReadonlySet<string>;
  readonly unheeded: readonly string[];
} {
  const on = new Set(DEFAULT_PLUGINS);
  const unheeded: string[] = [];
  const problems: string[] = [];
  for (const flag of ["enable-admission-plugins", "disable-admission-plugins"] as const) {
    const enables = flag.startsWith("enable");
    for (const name of flags[flag]
      .split(",")
      .map((one) => one.trim())
      .filter(Boolean)) {
      if (!KNOWN.includes(name)) problems.push(`${flag} plugin ${JSON.stringify(name)} is unknown`);
      const setting = settingOf(flag, name);
      if (setting?.effect === "notice")
        unheeded.push(noticeText("kube-apiserver", `--${flag}=${name}`, setting.reason));
      if (enables) on.add(name);
      else on.delete(name);
    }
  }
  if (problems.length > 0) throw new OptionsError(aggregate(problems));
  return { on, unheeded };
}

export function webhookCaller(book: AddressBook): AdmissionDependencies["post"] {
  return async (url, ca, body, timeoutMs) => {
    const { hostname, host, port, pathname, search } = new URL(url);
    const signal = AbortSignal.timeout(timeoutMs);
    try {
      const address = { host: hostname, port: Number(port || 443) };
      const sent = request({
        ...destination(book, address),
        method: "POST",
        path: pathname + search,
        headers: { host, "content-type": "application/json" },
        ...(ca !== "" && { ca }),
        agent: new HttpsAgent(ca, expectingServer(hostname)),
        signal,
      });
      // After the response has begun, its stream reports the same error.
      sent.on("error", () => undefined);
      book.dialled?.(sent, address);
      const [response] = (await once(sent.end(jsonText(body)), "response")) as [IncomingMessage];
      return await json(response);
    } catch (error) {
      throw new Error(
        signal.aborted ? "context deadline exceeded" : dialErrorText(error as Error, `${hostname}:${port || 443}`),
        {
          cause: error,
        },
      );
    }
  };
}
