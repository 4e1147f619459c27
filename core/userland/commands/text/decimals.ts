/** Counts the decimal places of a number as it was written, for seq and numfmt. */

export const decimals = (text: string): number => (/[eE]/.test(text) ? 0 : (text.split(".")[1]?.length ?? 0));
