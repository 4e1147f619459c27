export function systemTestsOf(path: string): string[];
export function modulesOf(path: string): string[];
