/** The script that observes a host. It is the only collector, so a host without Quorum Lab gives the same observations. */
import script from "./observe.sh?raw";

/** the script's argument */
export const OFFLINE = "offline";

export const isObservationScript = (start: string): boolean => start.includes(script.split("\n", 2)[1]!);

export const observationScript = (isOffline: boolean): string =>
  isOffline ? script.replace(/^main \S+/m, `main ${OFFLINE}`) : script;
