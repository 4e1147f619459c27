/** Exceptions that interrupt a running awk program. */

/** Something that awk cannot go on from. The message has no program name in front. */
export class AwkError extends Error {}

/** `exit` */
export class Exit extends Error {}

/** `next` and `nextfile` within a function: the record's rules are left from deep inside. */
export class NextRecord extends Error {}

/** Ctrl-C or SIGTERM */
export class Interrupted extends Error {}
