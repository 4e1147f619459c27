import type { UnsimulatedBug } from "./bug.ts";

export const bug: Omit<UnsimulatedBug, "name"> = {
  about: "0.0.0.0 on a lab host listens on every network interface of the user's computer",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/programs/host-address-book.ts",
      from: "    listenAt(address) {\n",
      to: '    listenAt(address) {\n      if (address.host === "0.0.0.0") return address;\n',
    },
  ],
  // this test only queries the address book, so no port is opened
  test: "core/hosts/addresses.test.ts",
};
