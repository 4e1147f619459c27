/** Why a test of etcd 3.7's suites fails with our programs. One that fails and does not stand here is a defect, or the machine was too busy for the suite's limits. */
export const reasons: Readonly<Record<string, string>> = {};
