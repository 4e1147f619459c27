/** The topics by which drills are listed and exam tasks are drawn. */

export const DRILL_TOPICS = ["set-up", "backup", "troubleshooting", "security", "maintenance"] as const;
/** "" means no topic; for an exam, all topics */
export type DrillTopic = (typeof DRILL_TOPICS)[number] | "";
