/**
 * Why tests of etcd 3.4's end-to-end suite fail with our programs: behavior that changed in 3.6. Any other failure is a
 * defect, or the computer was too slow for the suite's own timeouts (15 s per command).
 */

const liveKeys = "changed in 3.6: snapshot status counts live keys, not all records in all buckets";

const noErrorField = 'changed in 3.6: gateway errors have no "error" field';
const failsToo = "changed in 3.6: real etcd 3.6.14 also fails this test";
const v2Auth = "changed in 3.6: the v2 API was removed, and our programs have none of its authentication";
const v2Backup = "changed in 3.6: the v2 command backup was removed";

export const reasons: Readonly<Record<string, string>> = {
  TestCtlV2GetRoleUser: v2Auth,
  TestCtlV2UserListUsername: v2Auth,
  TestCtlV2UserListRoot: v2Auth,
  TestCtlV2RoleList: v2Auth,
  TestCtlV2AuthWithCommonName: v2Auth,
  TestV2CurlIssue5182: v2Auth,
  TestCtlV2Backup: v2Backup,
  TestCtlV2BackupSnapshot: v2Backup,
  TestCtlV2BackupV3: v2Backup,
  TestCtlV2BackupV3Snapshot: v2Backup,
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
