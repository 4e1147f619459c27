/** Exceptions that interrupt a running awk program. */

/** A fatal runtime error. The message has no program name prefix. */
export class AwkError extends Error {}

/** `exit` */
export class Exit extends Error {}

/** `next` and `nextfile` inside a function, which must unwind to the record loop. */
export class NextRecord extends Error {}

/** Ctrl-C or SIGTERM */
export class Interrupted extends Error {}
