/**
 * `npm run dev`: a lab whose window shows every change of `renderer` at once, and whose members run what is new when `core` changes. Options go to
 * the lab, as with `npm start`. The page comes from vite's server, which passes what it says on to the lab, as the lab's own page would say it.
 */
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, watch, writeFileSync } from "node:fs";
import { createServer as createTcpServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createServer } from "vite";
import { writeCatalogues } from "./catalogues.mjs";
import { project } from "./freshness.mjs";

/** Editors write several files at a time, ms. */
const SETTLED_MS = 200;

/** The same one for every start of the lab, so that the page finds it again. */
const port = await new Promise((resolve) => {
  const server = createTcpServer().listen(0, "127.0.0.1", () => {
    const { port: free } = server.address();
    server.close(() => resolve(free));
  });
});
const origin = `http://127.0.0.1:${port}`;

function build() {
  return new Promise((resolve) => {
    spawn(process.execPath, [join(project, "tools/build.mjs"), "--only", "bin", "--without-caches"], {
      stdio: "inherit",
    }).on("exit", (code) => resolve(code === 0));
  });
}

let lab;
/** of the lab's present start */
let token = "";

/** Resolves when its window's port is open. */
function start() {
  const own = spawn(
    process.execPath,
    [join(project, "dist/bin/quorum-lab"), "start", "--no-open", ...process.argv.slice(2), "--port", String(port)],
    {
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  lab = { child: own, ended: new Promise((resolve) => own.once("exit", resolve)) };
  return new Promise((resolve, reject) => {
    createInterface({ input: own.stdout }).on("line", (line) => {
      const [, url] = /^Quorum Lab: (\S+)/.exec(line) ?? [];
      if (url === undefined) console.log(line);
      else resolve((token = new URL(url).hash.slice(1)));
    });
    own.once("exit", (code) => reject(new Error(`the lab ended with ${code}`)));
  });
}

async function stop() {
  lab.child.kill("SIGTERM");
  await lab.ended;
}

// the lab serves a window of its own, which nobody looks at here
const unused = join(project, "dist/window");
if (!existsSync(join(unused, "index.html"))) {
  mkdirSync(unused, { recursive: true });
  writeFileSync(join(unused, "index.html"), "");
}
if (!(await build())) process.exit(1);
await start();
let page = "";
const vite = await createServer({
  configFile: join(project, "renderer/vite.config.ts"),
  server: {
    host: "127.0.0.1",
    proxy: {
      "/contract": {
        target: origin,
        ws: true,
        changeOrigin: true,
        configure: (proxy) =>
          proxy.on("proxyReqWs", (request, { headers }) => {
            // pages of other sites are not let in by way of this server either
            if (headers.origin !== page) {
              request.destroy();
              return;
            }
            request.setHeader("origin", origin);
            request.setHeader("sec-websocket-protocol", `quorum-lab, token.${token}`);
          }),
      },
    },
  },
});
await vite.listen();
page = new URL(vite.resolvedUrls.local[0]).origin;
console.log(`The window, with every change at once: ${page}/#dev`);

let settled;
let work = Promise.resolve();
async function renew(name) {
  console.log(`${name} changed`);
  if (!(await build())) return;
  await stop();
  await start();
  console.log("Members run what is new.");
}
// a new view is in the rail as soon as it is there
watch(join(project, "renderer/views"), { recursive: true }, () => void writeCatalogues());
watch(join(project, "core"), { recursive: true }, (_, name) => {
  // the build writes catalogues itself
  if (name === null || /(\.test|catalogue)\.ts$/.test(name)) return;
  clearTimeout(settled);
  settled = setTimeout(
    () => (work = work.then(() => renew(name)).catch((error) => console.error(error.message))),
    SETTLED_MS,
  );
});

for (const signal of ["SIGINT", "SIGTERM"]) {
  process.once(signal, async () => {
    await stop();
    await vite.close();
    process.exit(0);
  });
}
