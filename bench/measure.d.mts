export function median(numbers: readonly number[]): number;
export function medianRatio(times: readonly number[], baseline: readonly number[]): number;
export function printRow(name: string, value?: string, ratio?: string, target?: string, verdict?: string): void;
export function printRatio(name: string, value: string, ratio: number, limit?: number): void;
