/** cfssl's signing policy: the expiry and usages of a certificate, by profile name. */
import type { KEY_USAGE } from "../../../base/tls/extensions.ts";
import { parseDurationNs } from "../../../programs/go/duration.ts";
import {
  UnmarshalError,
  type ValueOf,
  any,
  bool,
  int,
  mapOf,
  pointerTo,
  sliceOf,
  string,
  struct,
  time,
  unmarshal,
} from "../../../programs/go/unmarshal.ts";
import { CfsslError, unsupported, numbered } from "./errors.ts";

/** Profile fields for unsupported features. */
const ELSEWHERE = { auth_key: any, remote: any, auth_remote: any, name_whitelist: any, ct_log_servers: any };

const PROFILE = struct("config.SigningProfile", {
  usages: sliceOf(string),
  /** both are Go durations, such as 8760h */
  expiry: string,
  backdate: string,
  not_before: time,
  not_after: time,
  ca_constraint: struct("config.CAConstraint", { is_ca: bool, max_path_len: int, max_path_len_zero: bool }),
  crl_url: string,
  ocsp_url: string,
  issuer_urls: sliceOf(string),
  ocsp_no_check: bool,
  copy_extensions: bool,
  Policies: sliceOf(
    struct("config.CertificatePolicy", {
      ID: string,
      Qualifiers: sliceOf(struct("config.CertificatePolicyQualifier", { Type: string, Value: string })),
    }),
  ),
  ...ELSEWHERE,
});

const CONFIG = struct("config.Config", {
  signing: pointerTo(struct("config.Signing", { default: pointerTo(PROFILE), profiles: mapOf(pointerTo(PROFILE)) })),
});

export type Profile = ValueOf<typeof PROFILE>;

export interface Policy {
  readonly default: Profile;
  readonly profiles: ReadonlyMap<string, Profile>;
}

export const DEFAULT_PROFILE: Profile = {
  ...PROFILE.zero,
  usages: ["signing", "key encipherment", "server auth", "client auth"],
  expiry: "8760h",
};
export const policyOf = (profile: Profile): Policy => ({ default: profile, profiles: new Map() });

/** A misspelled name silently selects the default profile. */
export const profileOf = (policy: Policy, name: string): Profile => policy.profiles.get(name) ?? policy.default;

const KEY_USAGES = new Map<string, keyof typeof KEY_USAGE>([
  ["signing", "digitalSignature"],
  ["digital signature", "digitalSignature"],
  ["content commitment", "nonRepudiation"],
  ["key encipherment", "keyEncipherment"],
  ["key agreement", "keyAgreement"],
  ["data encipherment", "dataEncipherment"],
  ["cert sign", "keyCertSign"],
  ["crl sign", "cRLSign"],
  ["encipher only", "encipherOnly"],
  ["decipher only", "decipherOnly"],
]);

const PURPOSES = new Map([
  ["any", "2.5.29.37.0"],
  ["server auth", "1.3.6.1.5.5.7.3.1"],
  ["client auth", "1.3.6.1.5.5.7.3.2"],
  ["code signing", "1.3.6.1.5.5.7.3.3"],
  ["email protection", "1.3.6.1.5.5.7.3.4"],
  ["s/mime", "1.3.6.1.5.5.7.3.4"],
  ["ipsec end system", "1.3.6.1.5.5.7.3.5"],
  ["ipsec tunnel", "1.3.6.1.5.5.7.3.6"],
  ["ipsec user", "1.3.6.1.5.5.7.3.7"],
  ["timestamping", "1.3.6.1.5.5.7.3.8"],
  ["ocsp signing", "1.3.6.1.5.5.7.3.9"],
  ["microsoft sgc", "1.3.6.1.4.1.311.10.3.3"],
  ["netscape sgc", "2.16.840.1.113730.4.1"],
]);

export const keyUsagesOf = ({ usages }: Profile): (keyof typeof KEY_USAGE)[] =>
  usages.flatMap((usage) => KEY_USAGES.get(usage) ?? []);
/** @returns dotted OIDs */
export const purposesOf = ({ usages }: Profile): string[] => usages.flatMap((usage) => PURPOSES.get(usage) ?? []);
export const hasUsage = (profile: Profile): boolean => keyUsagesOf(profile).length + purposesOf(profile).length > 0;

/** @param duration "" for no duration @throws CfsslError */
export function millisecondsOf(duration: string): number {
  try {
    return duration === "" ? 0 : parseDurationNs(duration) / 1e6;
  } catch (error) {
    throw new CfsslError((error as Error).message);
  }
}

/** @throws CfsslError without an error code */
function checked(profile: Profile | undefined): Profile {
  if (profile === undefined) throw new CfsslError("can't parse nil profile");
  const elsewhere = Object.keys(ELSEWHERE).find((name) => profile[name as keyof typeof ELSEWHERE] !== undefined);
  if (elsewhere !== undefined) throw unsupported(`"${elsewhere}"`);
  if (profile.expiry === "") throw new CfsslError("empty expiry string");
  for (const duration of [profile.expiry, profile.backdate]) millisecondsOf(duration);
  if (profile.Policies.some(({ ID }) => !/^\d+(\.\d+)+$/.test(ID))) throw new CfsslError("Invalid OID");
  const kinds = profile.Policies.flatMap(({ Qualifiers }) => Qualifiers.map(({ Type }) => Type));
  if (kinds.some((kind) => kind !== "id-qt-cps" && kind !== "id-qt-unotice"))
    throw new CfsslError("invalid policy qualifier type");
  return profile;
}

/** @throws CfsslError with cfssl's message */
export function readPolicy(text: string): Policy {
  try {
    const { signing } = unmarshal(text, CONFIG);
    if (signing !== undefined) {
      const policy = {
        default: checked(signing.default ?? DEFAULT_PROFILE),
        profiles: new Map([...signing.profiles].map(([name, one]) => [name, checked(one)])),
      };
      if (millisecondsOf(policy.default.expiry) === 0 || ![...policy.profiles.values()].every(hasUsage))
        throw new CfsslError("invalid configuration");
      return policy;
    }
  } catch (error) {
    throw numbered(
      5200,
      `${error instanceof UnmarshalError ? "failed to unmarshal configuration: " : ""}${(error as Error).message}`,
    );
  }
  throw new CfsslError('No "signing" field present');
}
