/** HEADER decimals */

export const decimals = (text: string): number => (/[eE]/.test(text) ? 0 : (text.split(".")[1]?.length ?? 0));
