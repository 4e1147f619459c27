/**
 * Why tests of etcd 3.4's end-to-end suite fail with our programs where the real 3.4 ones pass: what 3.6 decided otherwise. A test that
 * is not in this list and fails is a defect, or the machine was too slow for the suite's own limits (15 s for a command).
 */

const liveKeys = "3.6 decided otherwise: snapshot status counts the live keys, not all records of all buckets";

const noErrorField = '3.6 decided otherwise: errors of the gateway have no field "error" any more';
const failsToo = "3.6 decided otherwise: real 3.6.14 fails here too";

export const reasons: Readonly<Record<string, string>> = {
  TestCtlV3Alarm: '3.6 decided otherwise: /health tells the reason beside "false"',
  TestCtlV3AuthSnapshot: liveKeys,
  TestCtlV3AuthSnapshotJWT: liveKeys,
  TestCtlV3Snapshot: liveKeys,
  TestCtlV3MemberAddForLearner:
    '3.6 decided otherwise: a learner is "added as learner to cluster", the test wants "added to cluster"',
  TestCtlV3Migrate:
    "3.6 decided otherwise: etcdctl migrate (v2 store to v3) is gone; v2 keys live in the v3 store here",
  TestV3MetricsSecure: failsToo,
  TestV3MetricsInsecure: failsToo,
  TestV3CurlCipherSuitesValid: failsToo,
  TestV3CurlTxn: noErrorField,
  TestV3CurlAuth: noErrorField,
  TestV3CurlAuthClientTLSCertAuth: noErrorField,
  TestV3CurlProclaimMissiongLeaderKeyNoTLS: noErrorField,
  TestV3CurlResignMissiongLeaderKeyNoTLS: noErrorField,
  TestCtlV3Version: "3.6 decided otherwise: the test wants 3.4.23, our programs say their own version",
};
