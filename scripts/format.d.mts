// Types of format.mjs, for tests.
export function formatted(path: string, text: string): Promise<string>;
