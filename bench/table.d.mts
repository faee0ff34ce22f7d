export function median(numbers: readonly number[]): number;
export function printRow(what: string, time: string, figure?: string, limit?: string, verdict?: string): void;
export function printRatio(what: string, time: string, ratio: number, limit: number): void;
