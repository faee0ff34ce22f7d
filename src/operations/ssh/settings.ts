// How a command connects to hosts.

/** Create these once per command: the sudo password and the refused logins are cached per object. */
export interface SshSettings {
  /** The options for `ssh`. Ansible also passes them to `sftp` and `scp`, where `-l` has another meaning. */
  readonly arguments: readonly string[];
  /** The values that `arguments` sets. Where one is undefined, the operator's SSH configuration applies. */
  readonly config: string | undefined;
  readonly user: string | undefined;
  readonly port: string | undefined;
  readonly jump: string | undefined;
  readonly sudo: boolean;
  /** The time limit for each host, in seconds. */
  readonly deadline: number;
  /** A shorter limit for the connection and the greeting of sshd. It excludes the authentication, which can be slow. */
  readonly connectSeconds?: number;
  /** The maximum number of hosts that run a command at once. */
  readonly parallel: number;
}

export const passwordVariable = "MESOSC_SUDO_PASSWORD";
