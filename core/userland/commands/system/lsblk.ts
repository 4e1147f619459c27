/** lsblk: shows the host's only disk. */
import { DISK } from "../../kernel/machine.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { type Row, table, sizes, TABLE } from "./mount-table.ts";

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

export const commands: Commands = { lsblk: tool("lsblk", `${TABLE} d,nodeps f,fs a,all`, lsblk) };
