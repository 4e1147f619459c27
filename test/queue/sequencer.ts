/** Orders the queue. */
import { posix } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { costOf } from "./costs.ts";

/**
 * Projects follow each other in the order of the configuration, because a worker keeps its loaded modules only within
 * a project. In each project the longest files start first, or they would run alone at the end.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { projects, config } = this.ctx;
    const wall = ({ moduleId }: TestSpecification): number => costOf(posix.relative(config.root, moduleId)).wall;
    return files.toSorted(
      (a, b) =>
        projects.indexOf(a.project) - projects.indexOf(b.project) ||
        wall(b) - wall(a) ||
        (a.moduleId < b.moduleId ? -1 : 1),
    );
  }
}
