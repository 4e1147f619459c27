/** /healthz, /livez and /readyz (apiserver pkg/server/healthz): named checks, including the etcd check. */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { KeyValueStore } from "../storage/key-value-store.ts";

/**
 * A linearizable read of <prefix>/health, at most one at a time; in between, the last result is reused
 * (storage/storagebackend/factory).
 */
export class EtcdHealth {
  private last: { readonly at: number; readonly failure: string } | undefined;
  private asking: Promise<string> | undefined;

  /** @param timeoutMs --etcd-healthcheck-timeout */
  constructor(
    private readonly store: Pick<KeyValueStore, "get">,
    private readonly key: string,
    private readonly clock: Clock,
    private readonly timeoutMs: number,
  ) {}

  /** The failure reason, or "" if healthy. */
  async failure(): Promise<string> {
    const { last } = this;
    if (last !== undefined && this.clock.monotonic() - last.at < this.timeoutMs / 2) return last.failure;
    this.asking ??= this.ask().finally(() => (this.asking = undefined));
    return this.asking;
  }

  private async ask(): Promise<string> {
    let timer: Timer | undefined;
    const late = new Promise<string>((resolve) => {
      timer = this.clock.after(this.timeoutMs, () =>
        resolve("error getting data from etcd: context deadline exceeded"),
      );
    });
    const answer = this.store.get(this.key).then(
      () => "",
      (error: unknown) => `error getting data from etcd: ${(error as Error).message}`,
    );
    const failure = await Promise.race([answer, late]);
    timer?.cancel();
    this.last = { at: this.clock.monotonic(), failure };
    return failure;
  }
}

export interface HealthPage {
  readonly code: number;
  readonly text: string;
}

export interface HealthCheck {
  readonly name: string;
  /** excluding this name excludes the check too */
  readonly group?: string;
  /** the pages that run it; all of them if absent */
  readonly pages?: readonly string[];
  /** the failure reason, or "" */
  failure(): string | Promise<string>;
}

export interface HealthChecks {
  readonly checks: readonly HealthCheck[];
  readonly log: (text: string) => void;
}

export function checksOf(page: string, { checks }: HealthChecks): readonly HealthCheck[] {
  return checks.filter(({ pages }) => pages?.includes(page) ?? true);
}

/**
 * @param page "healthz", "livez" or "readyz" @param only one check, or "" for all @returns undefined for an unknown
 * check
 */
export async function healthPage(
  page: string,
  only: string,
  query: URLSearchParams,
  health: HealthChecks,
): Promise<HealthPage | undefined> {
  const checks = checksOf(page, health);
  if (only !== "") {
    const check = checks.find(({ name }) => name === only);
    if (check === undefined) return undefined;
    const failure = await check.failure();
    return failure === "" ? { code: 200, text: "ok" } : { code: 500, text: `internal server error: ${failure}\n` };
  }
  const excluded = new Set(query.getAll("exclude"));
  const lines: string[] = [];
  const failed: string[] = [];
  for (const check of checks) {
    const { name, group = name } = check;
    if (excluded.has(name) || excluded.has(group)) {
      lines.push(`[+]${name} excluded${excluded.has(name) ? "" : ` with ${group}`}: ok`);
      continue;
    }
    const failure = await check.failure();
    if (failure === "") lines.push(`[+]${name} ok`);
    else {
      lines.push(`[-]${name} failed: reason withheld`);
      failed.push(`[-]${name} failed: ${failure}`);
    }
  }
  const unknown = [...excluded].filter((name) => !checks.some((check) => check.name === name)).sort();
  if (unknown.length > 0)
    lines.push(
      `warn: some health checks cannot be excluded: no matches for ${unknown.map((name) => `"${name}"`).join(",")}`,
    );
  if (failed.length > 0) {
    health.log(
      `${failed.map((line) => line.slice(3).replace(/ failed:.*/, "")).join(",")} check failed: ${page}\n${failed.join("\n")}`,
    );
    return { code: 500, text: `${lines.join("\n")}\n${page} check failed\n` };
  }
  return { code: 200, text: query.has("verbose") ? `${lines.join("\n")}\n${page} check passed\n` : "ok" };
}
