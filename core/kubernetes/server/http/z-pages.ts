/** The text form of /statusz and /flagz (apiserver pkg/server/statusz and pkg/server/flagz). */
import { ApiError } from "../api-error.ts";
import { VERSION } from "./discovery.ts";

/** Each response uses another one, as in Kubernetes, so that nobody relies on the format. */
const DELIMITERS = [":", ": ", "=", " "];
const WARNING =
  "Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.";
const PATHS = "/flagz /healthz /livez /metrics /readyz /statusz /version";

export const Z_PAGES: readonly string[] = ["/flagz", "/statusz"];

export interface ProcessFacts {
  /** such as "v1.36.7" */
  readonly release: string;
  /** ms */
  readonly startedAt: number;
  readonly now: () => number;
  /** the values by flag name, as Go prints them */
  readonly flags: Readonly<Record<string, string>>;
  readonly draw: () => number;
}

/** @param path one of Z_PAGES @param accept the request's header @throws ApiError 406 */
export function zPage(path: string, accept: string, facts: ProcessFacts): string {
  if (accept !== "" && !/text\/(plain|\*)|\*\/\*/.test(accept))
    throw new ApiError(406, "NotAcceptable", "only the following media types are accepted: text/plain");
  const delimiter = DELIMITERS[Math.floor(facts.draw() * DELIMITERS.length)]!;
  const lines =
    path === "/flagz"
      ? Object.keys(facts.flags)
          .sort()
          .map((name) => `${name}${delimiter}${facts.flags[name]!}`)
      : ["", ...Object.entries(status(facts)).map(([name, value]) => `${name}${delimiter} ${value}`)];
  return ["", `apiserver ${path.slice(1)}`, WARNING, ...lines, ""].join("\n");
}

function status({ release, startedAt, now }: ProcessFacts): Record<string, string> {
  const [weekday, day, month, year, time] = new Date(startedAt).toUTCString().split(/,? /);
  const seconds = Math.max(0, Math.floor((now() - startedAt) / 1000));
  const two = (value: number): string => String(Math.floor(value) % 60).padStart(2, "0");
  return {
    Started: [weekday, month, day!.replace(/^0/, " "), time, "UTC", year].join(" "),
    Up: `${Math.floor(seconds / 3600)} hr ${two(seconds / 60)} min ${two(seconds)} sec`,
    "Go version": VERSION.goVersion,
    "Binary version": release.slice(1),
    "Emulation version": release.slice(1).replace(/\.\d+$/, ""),
    Paths: PATHS,
  };
}
