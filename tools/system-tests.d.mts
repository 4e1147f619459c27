export function systemTestsOf(path: string): string[];
