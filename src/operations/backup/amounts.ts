// Formats the age and the size of a backup.

/** `40s`, `12m`, `3h 5m`, `2d 4h`. */
export function formatAge(seconds: number): string {
  if (seconds < 60) return `${seconds}s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}m`;
  const hours = Math.floor(minutes / 60);
  return hours < 24 ? `${hours}h ${minutes % 60}m` : `${Math.floor(hours / 24)}d ${hours % 24}h`;
}

/** `3h 5m ago`. A time in the future means that a clock is wrong. */
export function formatAgo(seconds: number): string {
  return seconds < 0 ? `${formatAge(-seconds)} in the future` : `${formatAge(seconds)} ago`;
}

/** `20 kB`, `67.1 MB`, `1.2 GB`. */
export function formatSize(bytes: number): string {
  if (bytes < 999_500) return `${Math.round(bytes / 1e3)} kB`;
  return bytes < 999_950_000 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}
