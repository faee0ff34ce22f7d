export function previousRelease(): { readonly version: string; readonly program: string };
export function programOf(version: string): string;
