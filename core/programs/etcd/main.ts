/** The program `etcd`: one member of a cluster. */
import { describeUnexpected, nameSources } from "../../base/platform/node/source-stack.ts";
import { run } from "./run.ts";

nameSources();
run(process.argv.slice(2), process.env).catch((error: unknown) => {
  process.stderr.write(`${describeUnexpected(error)}\n`);
  process.exit(1);
});
