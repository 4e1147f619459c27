/** The seed of the tests that have no variable of their own. Only `.ci/nightly` sets CI_SEED, so the gate's cases are fixed. */
export const SEED = Number(process.env["CI_SEED"] ?? 11);
