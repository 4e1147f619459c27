/**
 * Electron's fuses in the packed app (item 19 of its security checklist). Each fuse is set, because the
 * defaults change between versions.
 */
import { FuseV1Options, FuseVersion } from "@electron/fuses";

/** @type {import("@electron/fuses").FuseConfig} */
export const FUSES = {
  version: FuseVersion.V1,
  // members, API servers and the app's commands are this binary, run as Node
  [FuseV1Options.RunAsNode]: true,
  [FuseV1Options.EnableNodeOptionsEnvironmentVariable]: false,
  [FuseV1Options.EnableNodeCliInspectArguments]: false,
  [FuseV1Options.GrantFileProtocolExtraPrivileges]: false,
  [FuseV1Options.OnlyLoadAppFromAsar]: true,
  // there are no cookies, and on macOS this would ask for access to the keychain
  [FuseV1Options.EnableCookieEncryption]: false,
  // it protects nothing without a developer's signature, and most of the code is outside the archive
  [FuseV1Options.EnableEmbeddedAsarIntegrityValidation]: false,
  [FuseV1Options.LoadBrowserProcessSpecificV8Snapshot]: false,
  // without them, WebAssembly checks each access to memory
  [FuseV1Options.WasmTrapHandlers]: true,
};
