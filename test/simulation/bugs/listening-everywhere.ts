import type { OutsideBug } from "./bug.ts";

export const bug: Omit<OutsideBug, "name"> = {
  about: "0.0.0.0 on a host of a lab means every network of the user's machine",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/programs/host-address-book.ts",
      from: "    listenAt(address) {\n",
      to: '    listenAt(address) {\n      if (address.host === "0.0.0.0") return address;\n',
    },
  ],
  // it asks the book alone, so that nothing is opened to anybody
  test: "core/hosts/addresses.test.ts",
};
