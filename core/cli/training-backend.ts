/** Combines the services for drills, lessons, classes and rehearsals into the backend that the lab manager calls. */
import { ClassService } from "../classroom/class-service.ts";
import { isServedBy } from "../contract/commands.ts";
import type { DrillLabOptions } from "../drills/service/drill-session.ts";
import { createDrillManager } from "../drills/service/index.ts";
import type { LabCatalog, LabManagerAccess, TrainingBackend } from "../lab/index.ts";
import { LessonService } from "../lessons/lesson-service.ts";
import { RehearsalService, type RehearsalServiceOptions } from "../rehearsal/index.ts";
import { rehearsalsDirectory } from "./directories.ts";
import { classStore, drillLibrary, learnerRecord, lessonLibrary, ownMaterial } from "./libraries.ts";

interface TrainingOptions {
  readonly dist: string;
  /** the directory of `--drills` */
  readonly drillsDirectory: string | undefined;
  /** the directory of `--lessons` */
  readonly lessonsDirectory: string | undefined;
  readonly lab: DrillLabOptions;
  readonly catalog: LabCatalog;
  readonly backups: RehearsalServiceOptions["backups"];
}

export function createTrainingBackend(
  { dist, drillsDirectory, lessonsDirectory, lab, catalog, backups }: TrainingOptions,
  labs: LabManagerAccess,
): TrainingBackend {
  const record = learnerRecord();
  const library = drillLibrary(drillsDirectory, dist);
  const drills = createDrillManager({ library, record, lab, isBuiltIn: drillsDirectory === undefined }, labs);
  const course = lessonLibrary(lessonsDirectory, dist);
  const lessons = new LessonService({ library: course, record, lab }, labs);
  const classes = new ClassService({
    store: classStore(),
    own: ownMaterial({ drills: drillsDirectory, lessons: lessonsDirectory }, dist),
    drills: library,
    lessons: course,
    record,
    now: () => lab.clock.now(),
  });
  const rehearsals = new RehearsalService({
    backups,
    drills,
    lab: { ...lab, catalog },
    directory: rehearsalsDirectory(),
  });
  return {
    execute(name, args) {
      if (isServedBy(name, "lessons")) return lessons.execute(name, args);
      if (isServedBy(name, "classroom")) return classes.execute(name, args);
      if (isServedBy(name, "rehearsal")) return rehearsals.execute(name, args);
      return drills.execute(name, args);
    },
    labOf: (id) => drills.labOf(id) ?? lessons.labOf(id),
    close: async () => {
      classes.close();
      await Promise.all([drills.close(), lessons.close(), rehearsals.close()]);
    },
  };
}
