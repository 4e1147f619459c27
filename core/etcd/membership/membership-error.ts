/** A fatal error: the Raft log contradicts the membership, or stored membership data is invalid. The member exits. */
export class MembershipError extends Error {
  override readonly name = "MembershipError";
  constructor(
    readonly code: "membership.unknown_member" | "membership.bad_context" | "membership.bad_store",
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
