/** Infinite devices such as /dev/zero and /dev/urandom. */
import { randomBytes } from "node:crypto";

const ENDLESS: Readonly<Record<string, (size: number) => Buffer>> = {
  "/dev/zero": (size) => Buffer.alloc(size),
  "/dev/urandom": randomBytes,
  "/dev/random": randomBytes,
};

/** @returns the device's byte generator, or undefined for a finite file */
export function infiniteDevice(name: string): ((size: number) => Buffer) | undefined {
  return Object.hasOwn(ENDLESS, name) ? ENDLESS[name] : undefined;
}
