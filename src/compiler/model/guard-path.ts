// Where a host has the scripts that prevent services from starting without their data.

export function guardPath(service: string): string {
  return `/etc/mesosc/${service}-guard.sh`;
}

/** Whether a command runs such a script. */
export function runsGuard(words: readonly string[]): boolean {
  return /^\/bin\/sh \/etc\/mesosc\/[^\s/]+-guard\.sh$/.test(words.join(" "));
}
