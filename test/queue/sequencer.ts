/** Orders the queue. */
import { posix } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { costOf } from "./costs.ts";

/** The longest files start first, or they would run alone at the end. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { root } = this.ctx.config;
    const wall = ({ moduleId }: TestSpecification): number => costOf(posix.relative(root, moduleId)).wall;
    return files.toSorted((a, b) => wall(b) - wall(a) || (a.moduleId < b.moduleId ? -1 : 1));
  }
}
