/** `node tools/run-ts.mjs test/window/serve-recorded.ts [MEMBERS] [PORT]`: serves the built UI on the recorded lab. */
import { resolve } from "node:path";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { RecordedLab } from "../../renderer/testing/recorded-lab.ts";

const lab = new RecordedLab({ members: Number(process.argv[2] ?? 3), keys: 500 });
const served = await serveUi({ host: lab, directory: resolve("dist/window"), port: Number(process.argv[3] ?? 0) });
console.log(`Quorum Lab (recorded): ${served.url}`);
for (const signal of ["SIGINT", "SIGTERM"] as const) {
  process.once(signal, () => {
    lab.stop();
    void served.close();
  });
}
