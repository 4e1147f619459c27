/** etcd's warnings about limits that it accepts but does not recommend (etcdserver/bootstrap.go, storage/quota.go). */
import type { Log } from "../../etcd/server/log.ts";
import type { MemberOptions } from "../../etcd/server/options.ts";
import { humanBytes } from "../go/text.ts";

const REQUEST_BYTES_MAX = 10 * 1024 ** 2;
const QUOTA_BYTES_MAX = 8 * 1024 ** 3;

export function warnOfLimits({ maxRequestBytes, quotaBackendBytes }: MemberOptions, log: Log): void {
  if (maxRequestBytes > REQUEST_BYTES_MAX)
    log.warn("exceeded recommended request limit", {
      "max-request-bytes": maxRequestBytes,
      "max-request-size": humanBytes(maxRequestBytes),
      "recommended-request-bytes": REQUEST_BYTES_MAX,
      "recommended-request-size": humanBytes(REQUEST_BYTES_MAX),
    });
  const quota = { "quota-name": "v3-applier", "quota-size-bytes": quotaBackendBytes };
  if (quotaBackendBytes < 0) log.info("disabled backend quota", quota);
  if (quotaBackendBytes > QUOTA_BYTES_MAX)
    log.warn("quota exceeds the maximum value", {
      ...quota,
      "quota-size": humanBytes(quotaBackendBytes),
      "quota-maximum-size-bytes": QUOTA_BYTES_MAX,
      "quota-maximum-size": humanBytes(QUOTA_BYTES_MAX),
    });
}
