/**
 * The API server of a lab that holds a copy of a user's backup. Whatever its flags say, it writes only what a client
 * asks for, lets no stored object affect how a request is handled, and serves objects only to clients with a
 * certificate.
 */
import type { AddressBook } from "../../base/platform/address-book.ts";
import { ANONYMOUS, type Authorize } from "../../kubernetes/server/auth/identity.ts";
import type { Settings } from "./settings.ts";

const NOTICE =
  "lab: this lab holds a copy of a backup, so this API server writes nothing by itself, has no watch cache, runs no admission plugin except NamespaceLifecycle, and accepts only client certificates";
/** The paths that the kubelet's probes and `kubectl version` need. */
const PUBLIC_PATH = /^\/(?:(?:healthz|livez|readyz)(?:\/|$)|version\/?$)/;

export function rehearsalSettings(settings: Settings): Settings {
  return {
    ...settings,
    rehearsal: true,
    etcd: { ...settings.etcd, compactionMs: 0 },
    watchCache: false,
    controllers: false,
    plugins: new Set(),
    tokens: new Map(),
    bootstrapTokens: false,
    accounts: undefined,
    unheeded: [...settings.unheeded, NOTICE],
  };
}

/** The data may grant anonymous users everything or, if it is empty, not even the health endpoints. */
export function rehearsalAuthorizer(configured: Authorize): Authorize {
  return (user, attributes, by) =>
    user.name === ANONYMOUS.name
      ? Promise.resolve(attributes.verb === "get" && PUBLIC_PATH.test(attributes.path))
      : configured(user, attributes, by);
}

/**
 * Also refuses the addresses of a Node that was applied in the lab, because it may have been extracted from the backup.
 */
export function withoutKubelets(book: AddressBook): AddressBook {
  const refusal = (url: string): string =>
    `not connecting to ${url}: the nodes in a copy of a backup are not part of the lab`;
  return { ...book, ...(book.stored && { stored: { ...book.stored, refusal } }) };
}
