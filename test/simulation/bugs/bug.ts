/** A bug that etcd or another Raft implementation once had, as a patch to our source. Only tests are built with one. */
interface Fault {
  readonly name: string;
  /** what goes wrong, in one sentence */
  readonly about: string;
  /** where it was first seen: an issue, a paper or a postmortem */
  readonly origin: string;
  readonly edits: readonly {
    /** path relative to the project root */
    readonly file: string;
    /** text that occurs exactly once in the file */
    readonly from: string;
    readonly to: string;
  }[];
}

/** A bug in code that is not simulated: real files and ports, or interoperation with real programs. */
export interface UnsimulatedBug extends Fault {
  /** the test file that finds it */
  readonly test: string;
}

export interface Bug extends Fault {
  /** the scenario that finds it soonest */
  readonly scenario: string;
  /** number of seeds, starting at 1, that it took to find the bug when last measured */
  readonly seeds: number;
  /** the first seed that `npm test` tries, if an earlier seed is slow to show the bug */
  readonly quickSeed?: number;
}
