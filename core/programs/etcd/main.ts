/** Entry point of `etcd`, which runs one cluster member. */
import { describeUnexpected, nameSources } from "../../base/platform/node/source-stack.ts";
import { run } from "./run.ts";

nameSources();
run(process.argv.slice(2), process.env).catch((error: unknown) => {
  process.stderr.write(`${describeUnexpected(error)}\n`);
  process.exit(1);
});
