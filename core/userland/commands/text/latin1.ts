/** Converts an argument to the form in which the line tools hold data: one character per UTF-8 byte. */

export const latin1 = (text: string): string => Buffer.from(text).toString("latin1");
