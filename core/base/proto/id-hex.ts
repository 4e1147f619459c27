/** A member, cluster or lease ID as etcd prints it: unsigned, in hexadecimal, without padding. */
export function idHex(id: bigint): string {
  return BigInt.asUintN(64, id).toString(16);
}
