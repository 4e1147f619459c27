/** A fault that etcd or another implementation of raft once had, as a change of our own lines. Only tests are ever built with one. */
interface Fault {
  readonly name: string;
  /** what goes wrong, in one sentence */
  readonly about: string;
  /** where it was first seen: an issue, a paper, a postmortem */
  readonly origin: string;
  readonly edits: readonly {
    /** path from the project's root */
    readonly file: string;
    /** lines that stand there once */
    readonly from: string;
    readonly to: string;
  }[];
}

/** One that lies where nothing is simulated: in real files and ports, or between ours and real programs. */
export interface OutsideBug extends Fault {
  /** the file of the test that finds it */
  readonly test: string;
}

export interface Bug extends Fault {
  /** the scene that finds it soonest */
  readonly scene: string;
  /** how many seeds it took, from 1 on, when that was last measured */
  readonly seeds: number;
  /** where `npm test` begins to look, if a seed before it takes long to show the fault */
  readonly quickSeed?: number;
}
