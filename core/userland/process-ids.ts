/**
 * The PIDs of a host's simulated processes. Members and API servers are real processes, and show their real PIDs. So these
 * ranges lie above Linux's limit of 4,194,304. Otherwise, `pkill etcd` could end a shell that has the same number.
 */
export const SERVICE_PIDS = { first: 4_200_001, count: 100_000 } as const;
export const FIRST_SHELL_PID = SERVICE_PIDS.first + SERVICE_PIDS.count;
