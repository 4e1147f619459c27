/**
 * Where the picture's boxes are, in pixels. Each host is a column, and each kind of program has a layer: the clients of
 * the API, load balancers, API servers, and etcd. Lines run only between layers, so none can join two components.
 * A host's pods are above its programs, where no line runs. The last column has the tray, the clients and what is stored.
 */
import type { Endpoint } from "../../../core/contract/control-plane/endpoint.ts";
import { LABEL_HEIGHT, type ZoneFrame } from "../zones/frames.ts";
import { CHIP } from "./pod-chips.ts";
import { CLIENTS, type HostColumn, keyOf, type ProgramName } from "./topology.ts";

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Box extends Rectangle {
  readonly endpoint: Endpoint;
  readonly layer: Layer;
}

export interface Layout {
  /** The zoom at which to draw. All other figures are in pixels before the zoom. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly hosts: readonly (Rectangle & { readonly host: string; readonly podArea: Rectangle })[];
  /** Both are undefined in a picture without pods. */
  readonly tray: Rectangle | undefined;
  readonly stored: Rectangle | undefined;
  /** Empty in a lab without zones. */
  readonly zones: readonly ZoneFrame[];
  /** By `keyOf`, in reading order. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** The top of the load balancers' layer; undefined if there is no load balancer. */
  readonly balancerTop: number | undefined;
}

export const Layer = { clients: 0, balancers: 1, servers: 2, etcd: 3 } as const;
export type Layer = (typeof Layer)[keyof typeof Layer];

const SHAPES: Readonly<Record<ProgramName, { readonly layer: Layer; readonly width: number }>> = {
  client: { layer: Layer.clients, width: 56 },
  "kube-controller-manager": { layer: Layer.clients, width: 66 },
  "kube-scheduler": { layer: Layer.clients, width: 64 },
  kubelet: { layer: Layer.clients, width: 54 },
  haproxy: { layer: Layer.balancers, width: 90 },
  "kube-apiserver": { layer: Layer.servers, width: 140 },
  keepalived: { layer: Layer.servers, width: 90 },
  etcd: { layer: Layer.etcd, width: 88 },
};
const BESIDE_API_SERVER: readonly ProgramName[] = ["haproxy", "keepalived"];
/** With this width, three control planes with load balancers and two workers fit beside a lesson at 1280 by 800. */
const FLANKED_API_SERVER_WIDTH = 104;
const HEIGHTS = [46, 32, 34, 38] as const;
/** The least space for the lines between two layers. Lines that cross other hosts need more than those within a host. */
const BANDS = { narrow: 24, wide: 34 } as const;
const MARGIN = 6;
const HOST_GAP = 5;
/** Between the frame of a zone and its hosts. */
const ZONE_PADDING = 5;
const PADDING = 5;
const BOX_GAP = 3;
/** Above the first layer are the host's name, its requests, its pods and the Leases. */
const HEAD = { name: 20, requests: 18, leases: 21 } as const;
const POD_ROWS = { least: 2, most: 5 } as const;
/** Below a host's last box. The links of etcd's members that are not adjacent need more. */
const FOOT = { box: 10, etcd: 30 } as const;
const EMPTY_WIDTH = 36;
const NODE_WIDTH = 106;
const TRAY_WIDTH = 104;
/** The panel of what is stored lies below the last hosts if those have no API server and no etcd. */
const STORED_WIDTH = { least: 176, most: 330 } as const;
/** Below this zoom the text would be unreadable, so the picture scrolls instead. */
const SCALE_MIN = 0.8;
/** Five control planes in three zones still fit a window of 1280 by 800. */
const ZONED_SCALE_MIN = 0.72;
const SCALE_MAX = 1.3;
/** How far spare room widens the columns and the boxes, and lengthens the lines. */
const STRETCH_MAX = { columns: 1.7, boxes: 1.3, bands: 2.4 } as const;

export interface LayoutOptions {
  /** the room for the latencies between zones */
  readonly below?: number;
  /** false for an older recording or a rehearsal */
  readonly hasPods?: boolean;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

function boxWidth(name: ProgramName, programs: readonly ProgramName[]): number {
  const isFlanked = name === "kube-apiserver" && BESIDE_API_SERVER.some((beside) => programs.includes(beside));
  return isFlanked ? FLANKED_API_SERVER_WIDTH : SHAPES[name].width;
}

/** The column's least width, and the center of each program in it. */
function arrangeColumn(
  programs: readonly ProgramName[],
  hasPods: boolean,
): { width: number; centers: Map<ProgramName, number> } {
  // The lines to an API server pass the load balancers' layer, so a load balancer must not be above one.
  const aside = programs.includes("kube-apiserver") ? BESIDE_API_SERVER.filter((name) => programs.includes(name)) : [];
  const stacked = programs.filter((name) => !aside.includes(name));
  const rows = Object.values(Layer).map((layer) => stacked.filter((name) => SHAPES[name].layer === layer));
  const widths = rows.map((row) => sum(row.map((name) => SHAPES[name].width + BOX_GAP)) - BOX_GAP);
  const inner = Math.max(hasPods && programs.includes("kubelet") ? NODE_WIDTH : EMPTY_WIDTH, ...widths);
  const centers = new Map<ProgramName, number>();
  rows.forEach((row, layer) => {
    let left = PADDING + (inner - widths[layer]!) / 2;
    for (const name of row) {
      centers.set(name, left + SHAPES[name].width / 2);
      left += SHAPES[name].width + BOX_GAP;
    }
  });
  if (aside.length === 0) return { width: inner + 2 * PADDING, centers };
  // The API server and etcd move to the left edge, so that the column grows as little as possible.
  const server = FLANKED_API_SERVER_WIDTH;
  const width = Math.max(inner, server + BOX_GAP + SHAPES.haproxy.width);
  for (const [name, center] of centers)
    centers.set(name, SHAPES[name].layer === Layer.clients ? center + (width - inner) / 2 : PADDING + server / 2);
  for (const name of aside) centers.set(name, PADDING + width - SHAPES[name].width / 2);
  return { width: width + 2 * PADDING, centers };
}

/** The names of the groups of hosts, from left to right; none in a lab without zones. */
const groupsOf = (columns: readonly HostColumn[]): string[] =>
  columns.some(({ zone }) => zone !== "") ? [...new Set(columns.map(({ zone }) => zone))] : [];

/** The last hosts, below which there is room. The frame of a zone leaves none. */
function shortColumns(columns: readonly HostColumn[]): readonly HostColumn[] {
  const last = columns.findLastIndex(
    ({ zone, programs }) => zone !== "" || programs.some((name) => SHAPES[name].layer >= Layer.servers),
  );
  return groupsOf(columns).length > 0 ? [] : columns.slice(last + 1);
}

const widthOf = (columns: readonly HostColumn[], hasPods: boolean): number =>
  sum(columns.map(({ programs }) => HOST_GAP + arrangeColumn(programs, hasPods).width));

const sideWidth = (columns: readonly HostColumn[], hasPods: boolean): number =>
  hasPods ? Math.max(TRAY_WIDTH, STORED_WIDTH.least - widthOf(shortColumns(columns), hasPods)) : SHAPES.client.width;

/** The width that the picture needs at a zoom of 1. */
export function leastWidth(columns: readonly HostColumn[], hasPods: boolean): number {
  return (
    2 * MARGIN + widthOf(columns, hasPods) + sideWidth(columns, hasPods) + 2 * ZONE_PADDING * groupsOf(columns).length
  );
}

export function layOut(
  columns: readonly HostColumn[],
  roomWidth: number,
  roomHeight: number,
  { below = 0, hasPods = true }: LayoutOptions = {},
): Layout {
  const groups = groupsOf(columns);
  const [label, padding] = groups.length > 0 ? [LABEL_HEIGHT, ZONE_PADDING] : [0, 0];
  const hasBalancer = columns.some(({ programs }) => programs.includes("haproxy"));
  const layers = Object.values(Layer).filter((layer) => hasBalancer || layer !== Layer.balancers);
  const isEtcdExternal = columns.some(
    ({ programs }) => programs.includes("kube-apiserver") && !programs.includes("etcd"),
  );
  const bandOf = (layer: Layer): number => {
    if (layer === Layer.clients) return 0;
    return layer === layers[1] || (layer === Layer.etcd && isEtcdExternal) ? BANDS.wide : BANDS.narrow;
  };
  const podsTop = HEAD.name + (hasPods ? HEAD.requests : 0);
  const podRow = hasPods ? CHIP.height + CHIP.gap : 0;
  const fixed =
    label +
    podsTop +
    POD_ROWS.least * podRow +
    HEAD.leases +
    FOOT.etcd +
    padding +
    below +
    sum(layers.map((layer) => HEIGHTS[layer]));
  const bands = sum(layers.map(bandOf));
  const least = { width: leastWidth(columns, hasPods), height: fixed + bands + PADDING };

  const fit = Math.min(roomWidth / least.width, roomHeight / least.height);
  // Spare room goes first to the lines, and only then to the text.
  const scale =
    fit < 1 ? Math.max(groups.length > 0 ? ZONED_SCALE_MIN : SCALE_MIN, fit) : clamp(fit / 1.2, 1, SCALE_MAX);
  const width = Math.max(least.width, roomWidth / scale);
  const height = Math.max(least.height, roomHeight / scale);
  const wider = Math.min(STRETCH_MAX.columns, width / least.width);
  // Some of the spare height goes to the pods.
  const moreRows = hasPods
    ? clamp(Math.floor((height - least.height) / (2.5 * podRow)), 0, POD_ROWS.most - POD_ROWS.least)
    : 0;
  const podsHeight = (POD_ROWS.least + moreRows) * podRow;
  const spare = height - PADDING - fixed - moreRows * podRow;
  const longer = Math.min(STRETCH_MAX.bands, spare / bands);

  const top = label + Math.max(0, (spare - bands * longer) / 2);
  const tops = new Map<Layer, number>();
  let y = top + podsTop + podsHeight + HEAD.leases;
  for (const layer of layers) {
    tops.set(layer, y + bandOf(layer) * longer);
    y = tops.get(layer)! + HEIGHTS[layer];
  }

  const boxes = new Map<string, Box>();
  const place = (endpoint: Endpoint, center: number, programs: readonly ProgramName[] = []): Box => {
    const { layer } = SHAPES[endpoint.name];
    const wide = boxWidth(endpoint.name, programs) * Math.min(STRETCH_MAX.boxes, wider);
    const box = { endpoint, layer, x: center - wide / 2, y: tops.get(layer)!, width: wide, height: HEIGHTS[layer] };
    boxes.set(keyOf(endpoint), box);
    return box;
  };
  let x = (width - least.width * wider) / 2 + (MARGIN - HOST_GAP) * wider;
  const hosts = columns.map(({ host, zone, programs }, at) => {
    const column = arrangeColumn(programs, hasPods);
    const left = x + (HOST_GAP + (zone === columns[at - 1]?.zone ? 0 : padding)) * wider;
    x = left + (column.width + (zone === columns[at + 1]?.zone ? 0 : padding)) * wider;
    const own = programs.map((name) => place({ host, name }, left + column.centers.get(name)! * wider, programs));
    const bottoms = own.map((box) => box.y + box.height + (box.layer === Layer.etcd ? FOOT.etcd : FOOT.box));
    const bottom = Math.max(tops.get(Layer.clients)! + HEIGHTS[0] + FOOT.box, ...bottoms);
    const podArea = {
      x: left + PADDING,
      y: top + podsTop,
      width: column.width * wider - 2 * PADDING,
      height: podsHeight,
    };
    return { host, x: left, y: top, width: column.width * wider, height: bottom - top, podArea };
  });
  const side = { x: x + HOST_GAP * wider, width: sideWidth(columns, hasPods) * wider };
  place(CLIENTS, side.x + side.width / 2);
  const tray = { ...side, y: top, height: podsTop + podsHeight + HEAD.leases - HOST_GAP };
  const right = side.x + side.width;
  const left = Math.max(hosts[columns.length - shortColumns(columns).length]?.x ?? side.x, right - STORED_WIDTH.most);
  // The lines from the clients and the workers have turned aside above the API servers.
  const storedTop = tops.get(Layer.servers)!;
  const stored = { x: left, y: storedTop, width: right - left, height: y + FOOT.etcd - storedTop };
  const zones = groups.map((zone): ZoneFrame => {
    const own = hosts.filter((_, at) => columns[at]!.zone === zone);
    const [left, right] = [own[0]!.x - padding, own.at(-1)!.x + own.at(-1)!.width + padding];
    return { zone, x: left, y: top - label, width: right - left, height: y + FOOT.etcd + padding - top + label };
  });
  const work = hasPods ? { tray, stored } : { tray: undefined, stored: undefined };
  return { scale, width, height, hosts, ...work, zones, boxes, balancerTop: tops.get(Layer.balancers) };
}

/** The box that an arrow key leads to: the next in the same layer, or the nearest in the next layer. */
export function nearestBox({ boxes }: Layout, from: Box, key: string): Box | undefined {
  const sign = key === "ArrowRight" || key === "ArrowDown" ? 1 : -1;
  const across = (box: Box): number => box.x + box.width / 2 - from.x - from.width / 2;
  const down = (box: Box): number => sign * (box.layer - from.layer);
  const isSideways = key === "ArrowLeft" || key === "ArrowRight";
  return [...boxes.values()]
    .filter((box) => box !== from)
    .filter((box) => (isSideways ? down(box) === 0 && sign * across(box) > 0 : down(box) > 0))
    .sort((a, b) => down(a) - down(b) || Math.abs(across(a)) - Math.abs(across(b)))[0];
}
