/**
 * Runs jq, which the jq-wasm package provides as WebAssembly, in a worker thread started by threads.ts. The package's
 * own API passes one string and trims the output; here jq gets arguments, variables, files and streams like a process.
 * jq blocks on each of them, and so does this thread. The file is plain JavaScript so that Node.js can run it without a
 * build.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import { loadJq } from "jq-wasm";

/** This build's imports and exports have single-letter names, which differ between versions of the package. */
const IMPORTS = {
  abort: "E",
  close: "c",
  descriptorKind: "y",
  environment: "j",
  environmentSizes: "l",
  fcntl: "e",
  fstat: "D",
  gmtime: "r",
  localtime: "s",
  mktime: "t",
  open: "f",
  read: "h",
  stat: "C",
  timegm: "u",
  tzset: "v",
  write: "d",
};
const EXPORTS = { memory: "F", main: "H" };
/** WASI error numbers. */
const ERRORS = { EACCES: 2, EIO: 29, EISDIR: 31, ELOOP: 32, ENAMETOOLONG: 37, ENOENT: 44, ENOTDIR: 54 };
const [TERMINAL, FILE] = [2, 4];
const FILE_MODE = 0o100_644;
const STAT_BYTES = 96;
/** Output is buffered up to this size or until jq blocks, because a thread switch costs more than a line. */
const GATHERED_BYTES = 64 * 1024;
const ABORTED = 134;

const beside = new URL("jq.wasm", import.meta.url);
const code = new WebAssembly.Module(
  readFileSync(existsSync(beside) ? beside : createRequire(import.meta.url).resolve("jq-wasm/jq.wasm")),
);

/** @param {import("./threads.ts").ThreadRequest} question @returns {import("./threads.ts").ThreadResponse} */
function ask(question) {
  const { answered, answers } = workerData;
  parentPort.postMessage(question);
  // the wake-up for the previous response may arrive only now
  while (Atomics.load(answered, 0) === 0) Atomics.wait(answered, 0, 0);
  Atomics.store(answered, 0, 0);
  return receiveMessageOnPort(answers).message;
}

/** The system interface for one run of jq. Addresses and results follow Emscripten's C library. */
class System {
  exports;
  /** the address of the argv array */
  wordsAt;
  #gathered = [];
  #gatheredBytes = 0;
  #writingTo = 1;
  /** unread data, by descriptor */
  #unread = new Map();

  /** @param {import("./threads.ts").Run} run */
  constructor({ argv, variables, terminals }) {
    this.words = ["jq", ...argv];
    this.variables = variables;
    this.terminals = terminals;
  }

  /** Created on each use, because growing the memory replaces its buffer. */
  get bytes() {
    return Buffer.from(this.exports[EXPORTS.memory].buffer);
  }

  /** Writes the strings at `textsAt` and their addresses at `listAt`. */
  #putList(texts, listAt, textsAt) {
    const { bytes } = this;
    for (const [index, text] of texts.entries()) {
      bytes.writeUInt32LE(textsAt, listAt + 4 * index);
      textsAt += bytes.write(`${text}\0`, textsAt);
    }
  }

  flush() {
    if (this.#gatheredBytes > 0)
      ask({ kind: "write", descriptor: this.#writingTo, bytes: Buffer.concat(this.#gathered.splice(0)) });
    this.#gatheredBytes = 0;
  }

  #parts(vectorAt, count) {
    const { bytes } = this;
    return Array.from({ length: count }, (_, index) => {
      const start = bytes.readUInt32LE(vectorAt + 8 * index);
      return bytes.subarray(start, start + bytes.readUInt32LE(vectorAt + 8 * index + 4));
    });
  }

  /**
   * The heap space that jq then allocates also holds the arguments, because long ones would silently overflow its
   * stack.
   */
  environmentSizes(countAt, sizeAt) {
    this.bytes.writeUInt32LE(this.variables.length, countAt);
    this.bytes.writeUInt32LE(4 * (this.words.length + 1) + sizeOf(this.words) + sizeOf(this.variables), sizeAt);
    return 0;
  }

  environment(listAt, roomAt) {
    const textsAt = roomAt + 4 * (this.words.length + 1);
    this.wordsAt = roomAt;
    this.bytes.fill(0, roomAt, textsAt);
    this.#putList(this.words, roomAt, textsAt);
    this.#putList(this.variables, listAt, textsAt + sizeOf(this.words));
    return 0;
  }

  open(_directory, nameAt) {
    this.flush();
    const { bytes } = this;
    const { descriptor, error } = ask({ kind: "open", name: bytes.toString("utf8", nameAt, bytes.indexOf(0, nameAt)) });
    return descriptor ?? -(ERRORS[error] ?? ERRORS.EIO);
  }

  close(descriptor) {
    if (descriptor > 2) ask({ kind: "close", descriptor });
    return 0;
  }

  /** jq only checks whether a module exists. */
  stat(nameAt, statAt) {
    const descriptor = this.open(0, nameAt);
    return descriptor < 0 ? descriptor : this.fstat(descriptor, statAt) + this.close(descriptor);
  }

  fstat(_descriptor, statAt) {
    this.bytes.fill(0, statAt, statAt + STAT_BYTES).writeUInt32LE(FILE_MODE, statAt + 4);
    return 0;
  }

  fcntl() {
    return 0;
  }

  descriptorKind(descriptor, kindAt) {
    this.bytes[kindAt] = this.terminals[descriptor] === true ? TERMINAL : FILE;
    return 0;
  }

  read(descriptor, vectorAt, count, sizeAt) {
    let unread = this.#unread.get(descriptor);
    if (unread === undefined || unread.length === 0) {
      this.flush();
      const { bytes, error } = ask({ kind: "read", descriptor });
      if (error !== undefined) return ERRORS[error] ?? ERRORS.EIO;
      unread = bytes;
    }
    let size = 0;
    for (const part of this.#parts(vectorAt, count)) {
      const piece = unread.subarray(size, size + part.length);
      part.set(piece);
      size += piece.length;
    }
    this.#unread.set(descriptor, unread.subarray(size));
    this.bytes.writeUInt32LE(size, sizeAt);
    return 0;
  }

  write(descriptor, vectorAt, count, sizeAt) {
    if (descriptor !== this.#writingTo) this.flush();
    this.#writingTo = descriptor;
    const piece = Buffer.concat(this.#parts(vectorAt, count));
    this.#gathered.push(piece);
    this.#gatheredBytes += piece.length;
    if (this.#gatheredBytes >= GATHERED_BYTES) this.flush();
    this.bytes.writeUInt32LE(piece.length, sizeAt);
    return 0;
  }

  /** Hosts use UTC, whatever the local computer's time zone is. */
  tzset(offsetAt, summerAt, ...namesAt) {
    for (const at of [offsetAt, summerAt]) this.bytes.writeUInt32LE(0, at);
    for (const at of namesAt) this.bytes.write("UTC\0", at);
  }

  abort() {
    throw new WebAssembly.RuntimeError("abort");
  }
}

const sizeOf = (texts) => texts.reduce((sum, text) => sum + Buffer.byteLength(text) + 1, 0);

/**
 * A new instance for each run: jq was written to run once. @param {import("./threads.ts").Run} run @returns its exit
 * code
 */
async function jq(run) {
  const system = new System(run);
  await loadJq({
    instantiateWasm({ a: given }, done) {
      const ours = Object.entries(IMPORTS).flatMap(([name, letter]) =>
        name in system ? [[letter, system[name].bind(system)]] : [],
      );
      const utc = { [IMPORTS.localtime]: given[IMPORTS.gmtime], [IMPORTS.mktime]: given[IMPORTS.timegm] };
      const instance = new WebAssembly.Instance(code, { a: { ...given, ...Object.fromEntries(ours), ...utc } });
      system.exports = instance.exports;
      done(instance, code);
    },
  });
  try {
    return system.exports[EXPORTS.main](system.words.length, system.wordsAt);
  } catch (error) {
    // exit() is thrown; any other exception means that memory or the stack is exhausted
    return error.status ?? ABORTED;
  } finally {
    system.flush();
  }
}

parentPort.on("message", async (run) => parentPort.postMessage({ kind: "exit", code: await jq(run) }));
