/** mount, umount, findmnt and lsblk. A host has one disk with one file system, and no other can be added. */
import { DISK } from "../kernel/machine.ts";
import type { Commands } from "./command.ts";
import { diskOf } from "./df.ts";
import { statOf } from "./own-path.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

const MOUNT_FAILED = 32;
const RIGHT = /^(SIZE|USED|AVAIL|USE%|RM|RO|ROTA|FSAVAIL|FSUSE%)$/;

type Row = Readonly<Record<string, string>>;

/** As util-linux lays its tables out. @param usual the columns, unless -o names others or adds some with + */
function table(call: Tool, usual: string, rows: readonly Row[]): void {
  const names = (call.value("o")?.replace(/^\+/, `${usual},`) ?? usual).toUpperCase().split(",");
  const wrong = names.find((name) => rows[0]![name] === undefined);
  if (wrong !== undefined) throw new Refusal(`unknown column: ${wrong}`);
  const cells = [...(call.has("n") ? [] : [names]), ...rows.map((row) => names.map((name) => row[name]!))];
  const widths = names.map((_, at) => (call.has("r") ? 0 : Math.max(...cells.map((row) => row[at]!.length))));
  const cell = (text: string, at: number): string =>
    RIGHT.test(names[at]!) ? text.padStart(widths[at]!) : at === names.length - 1 ? text : text.padEnd(widths[at]!);
  call.io.stdout.write(cells.map((row) => `${row.map(cell).join(" ")}\n`).join(""));
}

function sizes(call: Tool): Row {
  const { blocks, bfree, bavail, bsize } = diskOf(call, "/");
  const shown = (count: number): string =>
    call.has("b") ? String(count * bsize) : `${Number(((count * bsize) / 1024 ** 3).toFixed(1))}G`;
  return {
    SIZE: shown(blocks),
    USED: shown(blocks - bfree),
    AVAIL: shown(bavail),
    "USE%": `${Math.round((100 * (blocks - bfree)) / blocks)}%`,
  };
}

function findmnt(call: Tool): number {
  const [within, named] = [call.value("T"), call.words[0] ?? call.value("M") ?? call.value("S")];
  const isFound =
    within !== undefined
      ? statOf(call.io, within) !== undefined
      : named === undefined || named === DISK.target || named === DISK.source;
  if (!isFound || call.value("t")?.split(",").includes(DISK.type) === false) return 1;
  table(call, "TARGET,SOURCE,FSTYPE,OPTIONS", [
    { TARGET: DISK.target, SOURCE: DISK.source, FSTYPE: DISK.type, OPTIONS: DISK.options, ...sizes(call) },
  ]);
  return 0;
}

function lsblk(call: Tool): void {
  const { SIZE = "", AVAIL = "", "USE%": used = "" } = sizes(call);
  const both = { RM: "0", RO: "0", ROTA: "0", SIZE, FSVER: "", LABEL: "", UUID: "", MODEL: "" };
  const mounted = (target: string): Row => ({ MOUNTPOINT: target, MOUNTPOINTS: target });
  const disk = {
    ...both,
    ...mounted(""),
    NAME: DISK.name,
    "MAJ:MIN": "254:0",
    TYPE: "disk",
    FSTYPE: "",
    FSAVAIL: "",
    "FSUSE%": "",
  };
  const name = `${call.has("l") || call.has("r") ? "" : "└─"}${DISK.name}1`;
  const part = {
    ...both,
    ...mounted(DISK.target),
    NAME: name,
    "MAJ:MIN": "254:1",
    TYPE: "part",
    FSTYPE: DISK.type,
    FSAVAIL: AVAIL,
    "FSUSE%": used,
  };
  const usual = call.has("f")
    ? "NAME,FSTYPE,FSVER,LABEL,UUID,FSAVAIL,FSUSE%,MOUNTPOINTS"
    : "NAME,MAJ:MIN,RM,SIZE,RO,TYPE,MOUNTPOINTS";
  table(call, usual, call.has("d") ? [disk] : [disk, part]);
}

function mount(call: Tool): void {
  if (call.words.length > 0) {
    call.fail(`${call.words.at(-1)!}: permission denied.`);
    call.shell.remark(
      "a lab host has one file system, which cannot be changed; to inject disk faults, use `fault`",
    );
  } else if (!call.has("a") && call.value("t")?.split(",").includes(DISK.type) !== false)
    call.write(`${DISK.source} on ${DISK.target} type ${DISK.type} (${DISK.options})\n`);
}

function umount(call: Tool): void {
  const name = call.operand(0);
  const isDisk = name === DISK.target || name === DISK.source;
  call.fail(
    `${name}: ${isDisk ? "target is busy" : statOf(call.io, name) === undefined ? "no mount point specified" : "not mounted"}.`,
  );
}

const TABLE = "o,output: n,noheadings r,raw l,list b,bytes";

export const commands: Commands = {
  mount: tool("mount", "a,all l,show-labels t,types: o,options: B,bind r,read-only v,verbose", mount, MOUNT_FAILED),
  umount: tool("umount", "f,force l,lazy v,verbose", umount, MOUNT_FAILED),
  findmnt: tool("findmnt", `${TABLE} T,target: M,mountpoint: S,source: t,types: f,first-only`, findmnt),
  lsblk: tool("lsblk", `${TABLE} d,nodeps f,fs a,all`, lsblk),
};
