/** Starts a lesson in a lab of its own, and shows it in this window. */
export async function startLesson(name: string): Promise<void> {
  throw new Error(`there is no lesson named ${name}`);
}
