/**
 * Why tests of etcd 3.4's end-to-end suite fail with our programs: behavior that changed in 3.6. Any other failure is a
 * defect, or the computer was too slow for the suite's own timeouts (15 s per command).
 */

const liveKeys = "changed in 3.6: snapshot status counts live keys, not all records in all buckets";

const noErrorField = 'changed in 3.6: gateway errors have no "error" field';
const failsToo = "changed in 3.6: real etcd 3.6.14 also fails this test";

export const reasons: Readonly<Record<string, string>> = {
  TestCtlV3Alarm: 'changed in 3.6: /health reports a reason along with "false"',
  TestCtlV3AuthSnapshot: liveKeys,
  TestCtlV3AuthSnapshotJWT: liveKeys,
  TestCtlV3Snapshot: liveKeys,
  TestCtlV3MemberAddForLearner:
    'changed in 3.6: etcdctl prints "added as learner to cluster", and the test expects "added to cluster"',
  TestCtlV3Migrate:
    "changed in 3.6: etcdctl migrate (v2 store to v3) was removed; our member keeps v2 keys in the v3 store",
  TestV3MetricsSecure: failsToo,
  TestV3MetricsInsecure: failsToo,
  TestV3CurlCipherSuitesValid: failsToo,
  TestV3CurlTxn: noErrorField,
  TestV3CurlAuth: noErrorField,
  TestV3CurlAuthClientTLSCertAuth: noErrorField,
  TestV3CurlProclaimMissiongLeaderKeyNoTLS: noErrorField,
  TestV3CurlResignMissiongLeaderKeyNoTLS: noErrorField,
  TestCtlV3Version: "changed in 3.6: the test expects version 3.4.23, and our programs report their own version",
};
