/** The worker thread of password-worker.ts. Plain JavaScript, so that Node.js can also run it unbundled. */
import { parentPort } from "node:worker_threads";
import bcrypt from "bcryptjs";

// Go writes the prefix "$2a$" and bcryptjs "$2b$"; they are equivalent
const saltOf = (cost) => bcrypt.genSaltSync(cost).replace("$2b$", "$2a$");

parentPort.on("message", ({ id, password, cost, hash }) => {
  parentPort.postMessage({
    id,
    answer: hash === undefined ? bcrypt.hashSync(password, saltOf(cost)) : bcrypt.compareSync(password, hash),
  });
});
