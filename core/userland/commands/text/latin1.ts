/** HEADER latin1 */

export const latin1 = (text: string): string => Buffer.from(text).toString("latin1");
