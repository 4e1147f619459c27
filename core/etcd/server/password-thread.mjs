/** Hashes passwords, in a thread that password-worker.ts starts. Plain JavaScript, so that node also takes it as it lies in the source. */
import { parentPort } from "node:worker_threads";
import bcrypt from "bcryptjs";

// "$2a$" as Go writes it, "$2b$" as bcryptjs would: they mean the same
const saltOf = (cost) => bcrypt.genSaltSync(cost).replace("$2b$", "$2a$");

parentPort.on("message", ({ id, password, cost, hash }) => {
  parentPort.postMessage({
    id,
    answer: hash === undefined ? bcrypt.hashSync(password, saltOf(cost)) : bcrypt.compareSync(password, hash),
  });
});
