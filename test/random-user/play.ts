/** Plays a sequence in a new installation, and words a failure so that it can be repeated. */
import { Defect } from "./defect.ts";
import { type Sequence, sequenceText, stepText } from "./plan.ts";
import { shortened } from "./shorten.ts";
import { User } from "./user.ts";
import { Visit } from "./visit.ts";

interface Failure {
  readonly error: Error;
  /** the number of steps that were begun */
  readonly steps: number;
  readonly log: readonly string[];
}

async function failureOf({ theme, steps }: Sequence, user: User): Promise<Failure | undefined> {
  let begun = 0;
  try {
    const visit = new Visit(user, theme);
    await visit.begin();
    for (const step of steps) {
      begun += 1;
      user.log.push(stepText(step));
      await visit.perform(step);
    }
    return undefined;
  } catch (error) {
    return { error: error as Error, steps: begun, log: user.log };
  } finally {
    await user.leave();
  }
}

const kindOf = ({ error }: Failure): string => (error instanceof Defect ? error.kind : error.message);

/** @param tries how many shorter sequences are played after a failure @throws Error with the shortest that failed */
export async function play(sequence: Sequence, tries: number, newUser = (): User => new User()): Promise<void> {
  const first = await failureOf(sequence, newUser());
  if (first === undefined) return;
  let last = first;
  const steps = await shortened(
    sequence.steps.slice(0, first.steps),
    async (fewer) => {
      const failure = await failureOf({ ...sequence, steps: fewer }, newUser());
      if (failure === undefined || kindOf(failure) !== kindOf(first)) return undefined;
      last = failure;
      return failure.steps;
    },
    tries,
  );
  const repeat = `To repeat it, set USER_SEQUENCE="${sequenceText({ ...sequence, steps })}"`;
  throw new Error([last.error.message, repeat, ...last.log].join("\n"), { cause: last.error });
}
