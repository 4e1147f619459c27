/** Password hashing. It is slow by design, so an implementation must not block the event loop that ticks Raft. */
export interface Passwords {
  /** @returns a bcrypt hash. @throws StatusError when the password is too long */
  hash(password: string, cost: number): Promise<Buffer>;
  /** Whether the password matches the hash; false if the hash is not a bcrypt hash. */
  matches(hash: Buffer, password: string): Promise<boolean>;
  close(): Promise<void>;
}

/** The number of rounds is 2^cost. */
export const bcryptCost = { min: 4, max: 31, default: 10 } as const;
