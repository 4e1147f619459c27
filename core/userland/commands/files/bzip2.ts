/** bzip2, xz, zstd and their aliases. They only report that the lab supports no compression other than gzip. */
import type { Commands, ShellCommand } from "../command.ts";

const absent =
  (name: string): ShellCommand =>
  (io) => {
    io.stderr.write(`${name}: the lab supports only gzip compression\n`);
    return Promise.resolve(1);
  };

export const commands: Commands = {
  ...Object.fromEntries(
    "bzip2 bunzip2 bzcat xz unxz xzcat zstd unzstd zstdcat".split(" ").map((name) => [name, absent(name)]),
  ),
};
