/** fio's report, as text and as JSON. It contains only the lines and fields that the lab measures. */
import { formatted } from "../../../tools/dates/format.ts";
import type { Job } from "./job.ts";
import { type Latencies, PERCENTILES } from "./latencies.ts";

const VERSION = "fio-3.33";

export interface Result {
  readonly writes: Latencies;
  readonly syncs: Latencies;
  readonly ms: number;
  /** the errno that stopped the job, or 0 */
  readonly error: number;
}

/** At most four digits: "9463KiB", "62.5MiB", "12.3k". */
function short(value: number, base: number, units: readonly string[]): string {
  let power = 0;
  while (Math.round(value) >= 10_000 && power < units.length - 1) [value, power] = [value / base, power + 1];
  return `${value.toFixed(power > 0 && value < 99.95 ? 1 : 0)}${units[power]!}`;
}
const binary = (bytes: number): string => short(bytes, 1024, ["B", "KiB", "MiB", "GiB"]);
const decimal = (bytes: number): string => short(bytes, 1000, ["B", "kB", "MB", "GB"]);

const UNITS = ["nsec", "usec", "msec"] as const;

/** The largest unit in which the minimum is above 2 and the maximum above 99. */
const powerFor = (least: number, most: number): number =>
  least > 2e6 && most > 99e6 ? 2 : least > 2e3 && most > 99e3 ? 1 : 0;

function summary(title: string, { min, max, mean, deviation }: Latencies): string {
  const power = powerFor(min, max);
  const [least, most, average, spread] = [min, max, mean, deviation].map((nanos) => nanos / 1000 ** power) as [
    number,
    number,
    number,
    number,
  ];
  return `${title.padStart(8)} (${UNITS[power]!}): min=${Math.floor(least)}, max=${Math.floor(most)}, avg=${average.toFixed(2)}, stdev=${spread.toFixed(2)}\n`;
}

function percentiles(title: string, latencies: Latencies): string {
  const nanos = PERCENTILES.map((percent) => latencies.percentile(percent));
  const power = powerFor(nanos[0]!, nanos.at(-1)!);
  const values = nanos.map((one) => String(Math.ceil(one / 1000 ** power)));
  const width = Math.max(5, values.at(-1)!.length);
  const cells = PERCENTILES.map(
    (percent, at) => ` ${percent.toFixed(2).padStart(5)}th=[${values[at]!.padStart(width)}]`,
  );
  // as many as fit into 80 columns
  const perRow = Math.floor(73 / (12 + width));
  const rows = cells.map((cell, at) => (at % perRow === 0 ? `${at === 0 ? "" : "\n"}     |${cell}` : cell));
  return `    ${title} percentiles (${UNITS[power]!}):\n${rows.join(",")}\n`;
}

export function heading({ name, rw, blockSize, engine }: Job): string {
  const sizes = ["R", "W", "T"].map((kind) => `(${kind}) ${binary(blockSize)}-${binary(blockSize)}`);
  return `${name}: (g=0): rw=${rw}, bs=${sizes.join(", ")}, ioengine=${engine}, iodepth=1\n${VERSION}\nStarting 1 process\n`;
}

const TIME = "%a %b %e %T %Y";

export function asText(job: Job, { writes, syncs, ms, error }: Result, pid: number): string {
  const bytes = writes.count * job.blockSize;
  const [speed, alike] = [binary, decimal].map((form) => `${form((1000 * bytes) / ms)}/s`) as [string, string];
  const rate = short((1000 * writes.count) / ms, 1000, ["", "k", "M"]);
  const parts = [
    `\n${job.name}: (groupid=0, jobs=1): err=${String(error).padStart(2)}: pid=${pid}: ${formatted(TIME, new Date())}\n`,
    writes.count > 0 && `  write: IOPS=${rate}, BW=${speed} (${alike})(${binary(bytes)}/${ms}msec); 0 zone resets\n`,
    writes.count > 0 && summary("clat", writes) + summary("lat", writes) + percentiles("clat", writes),
    syncs.count > 0 && `  fsync/fdatasync/sync_file_range:\n${summary("sync", syncs)}${percentiles("sync", syncs)}`,
    "\nRun status group 0 (all jobs):\n",
    writes.count > 0 &&
      `  WRITE: bw=${speed} (${alike}), ${speed}-${speed} (${alike}-${alike}), io=${binary(bytes)} (${decimal(bytes)}), run=${ms}-${ms}msec\n`,
  ];
  return parts.filter(Boolean).join("");
}

export function asJson(job: Job, { writes, syncs, ms, error }: Result): string {
  const plain = ({ min, max, mean, deviation, count }: Latencies): object => ({
    min,
    max,
    mean,
    stddev: deviation,
    N: count,
  });
  const whole = (latencies: Latencies): object => ({
    ...plain(latencies),
    ...(latencies.count > 0 && {
      percentile: Object.fromEntries(PERCENTILES.map((percent) => [percent.toFixed(6), latencies.percentile(percent)])),
    }),
  });
  const bytes = writes.count * job.blockSize;
  const write = {
    io_bytes: bytes,
    io_kbytes: Math.floor(bytes / 1024),
    bw_bytes: Math.floor((1000 * bytes) / ms),
    bw: Math.floor((1000 * bytes) / 1024 / ms),
    iops: (1000 * writes.count) / ms,
    runtime: ms,
    total_ios: writes.count,
    clat_ns: whole(writes),
    lat_ns: plain(writes),
  };
  const now = Date.now();
  const jobs = [{ jobname: job.name, groupid: 0, error, write, sync: { lat_ns: whole(syncs) }, job_runtime: ms }];
  const all = {
    "fio version": VERSION,
    timestamp: Math.floor(now / 1000),
    timestamp_ms: now,
    time: formatted(TIME, new Date(now)),
    jobs,
  };
  // scripts rely on the spaces around the colon
  return `${JSON.stringify(all, null, 2).replace(/^( *"[^"]*"): /gm, "$1 : ")}\n`;
}
