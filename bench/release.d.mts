export function buildRelease(project: string, release: "0.3.0" | "0.4.0"): string;
