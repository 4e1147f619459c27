/** Reads the flags of etcd and the API server from units, manifests and configuration files. */
export { type ConfigFiles, readConfigFiles, readGivenConfig } from "./files.ts";
export {
  commandSettings,
  documentSettings,
  flagsOf,
  isTrue,
  type Mount,
  mountsOf,
  pathOnHost,
  podSettings,
  type Settings,
  smallestEtcdFlag,
  type StartingUnit,
} from "./settings.ts";
export { unitSettings } from "./units.ts";
export {
  absolutePath,
  hostOf,
  isHost,
  isLoopback,
  isMemberName,
  isSamePeer,
  isUnitName,
  isUserName,
  type Peer,
  peerOf,
  peersIn,
  plainUrls,
  printable,
  sharesUrl,
  urlsIn,
} from "./values.ts";
