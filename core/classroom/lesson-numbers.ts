/** A lesson's number is its position in the course. */

/** Such as "3. quorum". A lesson that this computer does not have has no number. */
export function numberedLesson(name: string, course: readonly string[]): string {
  return course.includes(name) ? `${course.indexOf(name) + 1}. ${name}` : name;
}
