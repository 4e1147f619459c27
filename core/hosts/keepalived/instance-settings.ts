/** Reads and checks a `vrrp_instance` block. */
import { isIPv4 } from "node:net";
import { INTERFACE, type SecondaryAddress } from "../../userland/host-network.ts";
import type { Handler, StatementReader } from "./statements.ts";

/** The priority of a host that has the address without VRRP. */
export const OWNER_PRIORITY = 255;
export const WEIGHT_MAX = 253;
const PASSWORD_CHARS = 8;

export interface Tracking {
  readonly script: string;
  /** 0: a failure puts the instance in the FAULT state */
  readonly weight: number;
  /** a success counts as a failure, and a failure as a success */
  readonly isReversed: boolean;
}

export type NotifyKeyword = "notify" | `notify_${"master" | "backup" | "fault" | "stop"}`;

export interface InstanceSettings {
  readonly name: string;
  startsAsMaster: boolean;
  interface: string | undefined;
  routerId: number | undefined;
  priority: number;
  intervalS: number;
  preempts: boolean;
  preemptDelayS: number;
  /** undefined without authentication */
  password: string | undefined;
  addresses: SecondaryAddress[];
  source: string | undefined;
  /** empty for multicast */
  peers: string[];
  tracks: Tracking[];
  /** each with the name of its user, if it has one */
  notify: Partial<Record<NotifyKeyword, { readonly command: string; readonly user: string | undefined }>>;
  /** The interface of the instance, or of an address, does not exist. */
  lacksInterface: boolean;
}

/** @param trackingOf how an earlier `vrrp_script` block is tracked by default; undefined if there is no such block */
export function readInstance(
  reader: StatementReader,
  name: string,
  trackingOf: (script: string) => Tracking | undefined,
): { readonly settings: InstanceSettings; readonly warnings: readonly string[] } {
  const settings: InstanceSettings = {
    name,
    startsAsMaster: false,
    interface: undefined,
    routerId: undefined,
    priority: 100,
    intervalS: 1,
    preempts: true,
    preemptDelayS: 0,
    password: undefined,
    addresses: [],
    source: undefined,
    peers: [],
    tracks: [],
    notify: {},
    lacksInterface: false,
  };
  const given = { authentication: false, password: "", unicast: false };
  const checkInterface = (device: string, user: string): void => {
    if (device === INTERFACE) return;
    settings.lacksInterface = true;
    reader.report(`WARNING - interface ${device} for ${user} doesn't exist`);
  };
  const validAddress = (text: string, what: string): string | undefined => {
    if (isIPv4(text)) return text;
    reader.report(`Configuration error: VRRP instance[${name}] malformed ${what}[${text}]. Skipping...`);
    return undefined;
  };
  const notify =
    (keyword: NotifyKeyword): Handler =>
    (value, [, user]) =>
      void (settings.notify[keyword] = { command: value(), user });
  reader.readBlock({
    state(value) {
      settings.startsAsMaster = value() === "MASTER";
      if (!/^(MASTER|BACKUP)$/.test(value()))
        reader.report(`(${name}) unknown state '${value()}', defaulting to BACKUP`);
    },
    interface: (value) => checkInterface((settings.interface = value()), `vrrp_instance ${name}`),
    virtual_router_id(value) {
      const problem = `(${name}): VRID '${value()}' not valid - must be between 1 & 255`;
      settings.routerId = reader.number(value(), 1, 255, problem) ?? settings.routerId;
    },
    priority(value) {
      const problem = `(${name}) Priority not valid! must be between 1 & 255. Using default 100`;
      settings.priority = reader.number(value(), 1, OWNER_PRIORITY, problem) ?? 100;
    },
    advert_int(value) {
      const problem = `(${name}) Advert interval (${value()}) not valid! Must be > 0 - ignoring`;
      settings.intervalS = reader.number(value(), 0.01, 255, problem) ?? settings.intervalS;
    },
    preempt: () => void (settings.preempts = true),
    nopreempt: () => void (settings.preempts = false),
    preempt_delay: (value) => void (settings.preemptDelayS = reader.number(value(), 0, 1000) ?? 0),
    authentication: () =>
      reader.readBlock({
        auth_type(value) {
          given.authentication = value() === "PASS" || value() === "AH";
          if (value() === "AH") reader.ignored.add("auth_type AH");
          if (!given.authentication) reader.report(`(${name}) unknown authentication type '${value()}'`);
        },
        auth_pass(value) {
          given.password = value().slice(0, PASSWORD_CHARS);
          if (given.password !== value()) reader.report(`Truncating auth_pass to ${PASSWORD_CHARS} characters`);
        },
      }),
    virtual_ipaddress: () =>
      reader.readList(([text = "", ...options]) => {
        const [address = "", length = "32"] = text.split("/");
        if (!isIPv4(address)) return reader.report(`VRRP parsed invalid IP ${text}. skipping IP...`);
        const problem = `Invalid address prefix len ${length} for address ${text} - using 32`;
        const option = (word: string): string =>
          (options.includes(word) && options[options.indexOf(word) + 1]) || INTERFACE;
        settings.addresses.push({
          address,
          prefix: reader.number(length, 0, 32, problem) ?? 32,
          label: option("label"),
        });
        checkInterface(option("dev"), `ip address ${address}`);
      }),
    mcast_src_ip: (value) => void (settings.source = validAddress(value(), "src address")),
    unicast_src_ip(value) {
      given.unicast = true;
      settings.source = validAddress(value(), "src address");
    },
    unicast_peer() {
      given.unicast = true;
      reader.readList(([text = ""]) => {
        if (validAddress(text, "unicast peer address") !== undefined) settings.peers.push(text);
      });
    },
    track_script: () =>
      reader.readList(([script = "", keyword, text = "", direction]) => {
        const usual = trackingOf(script);
        if (usual === undefined) return reader.report(`(${name}) track script ${script} not found, ignoring...`);
        const problem = `(${name}) track script ${script}: weight must be between [-253..253] inclusive, ignoring...`;
        const weight = keyword === "weight" ? reader.number(text, -WEIGHT_MAX, WEIGHT_MAX, problem) : undefined;
        settings.tracks.push(weight === undefined ? usual : { script, weight, isReversed: direction === "reverse" });
      }),
    notify: notify("notify"),
    notify_master: notify("notify_master"),
    notify_backup: notify("notify_backup"),
    notify_fault: notify("notify_fault"),
    notify_stop: notify("notify_stop"),
  });
  if (given.authentication && given.password !== "") settings.password = given.password;
  const warnings = [
    given.authentication && given.password === "" && "Authentication specified but no password given. Ignoring",
    given.unicast &&
      settings.peers.length === 0 &&
      "A unicast keyword has been specified without any unicast peers. Defaulting to multicast. This usage is deprecated - please update your configuration.",
    ...dropContradictions(settings),
  ];
  return { settings, warnings: warnings.flatMap((text) => (text === false ? [] : `(${name}) ${text}`)) };
}

/** Corrects the settings that cannot apply together. @returns a warning for each */
function dropContradictions(settings: InstanceSettings): string[] {
  const { startsAsMaster, preempts, preemptDelayS, intervalS, addresses, priority, tracks } = settings;
  const weighted = priority === OWNER_PRIORITY ? tracks.filter(({ weight }) => weight !== 0) : [];
  settings.tracks = tracks.filter((track) => !weighted.includes(track));
  settings.intervalS = Math.max(1, Math.round(intervalS));
  if (startsAsMaster) Object.assign(settings, { preempts: true, preemptDelayS: 0 });
  const cleared = (what: string): string => `Warning - ${what} will not work with initial state MASTER - clearing`;
  return [
    ...(addresses.length === 0 ? ["No VIP specified; at least one is sensible"] : []),
    ...(preempts === settings.preempts ? [] : [cleared("nopreempt")]),
    ...(preemptDelayS === settings.preemptDelayS ? [] : [cleared("preempt delay")]),
    ...(intervalS === settings.intervalS
      ? []
      : [`VRRPv2 advertisement interval ${intervalS.toFixed(6)}s must be an integer. rounding`]),
    ...weighted.map(({ script }) => `ignoring tracked script ${script} with weights due to address_owner`),
  ];
}
