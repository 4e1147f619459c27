/** An address book for tests of a shell without a lab. Its programs reach the test's servers, but not the internet. */
import { isIPv4 } from "node:net";
import { type HostAddressBook, plainAddressBook } from "../../base/platform/address-book.ts";
import { unknownName } from "../../base/platform/confinement/lab-network.ts";

export const loopbackBook: HostAddressBook = {
  ...plainAddressBook,
  network: {
    refusal: ({ host }) =>
      host === "::1" || host === "localhost" || (isIPv4(host) && host.startsWith("127."))
        ? undefined
        : unknownName(host),
    allowsName: () => false,
    listens: () => () => undefined,
  },
};
