// The rows of docs/reference/contracts.md that a check enforces with its own code. Other rows come from the target data.

/** An option of one role, and its requirements on other roles. */
export interface ContractRow {
  readonly option: string;
  readonly of: string;
  readonly others: string;
  readonly need: string;
}

/** By the code of the check. */
export const checkContracts: Readonly<Record<string, readonly ContractRow[]>> = {
  "zk-mismatch": [{ option: "zk", of: "masters", others: "agents, frameworks", need: "the same servers and path" }],
  "credentials-mismatch": [
    {
      option: "credentials",
      of: "masters",
      others: "agents, frameworks",
      need: "the same principal and secret, if they authenticate",
    },
  ],
  "masters-regions": [{ option: "domain", of: "masters", others: "masters", need: "the same region" }],
  "offers-withheld": [
    {
      option: "filter_gpu_resources",
      of: "masters",
      others: "frameworks",
      need: "GPU support, if all agents have GPUs",
    },
    { option: "whitelist", of: "masters", others: "agents", need: "a `hostname` that is in `whitelist`" },
    {
      option: "domain",
      of: "masters",
      others: "frameworks",
      need: "support for remote regions, if all agents are in a remote region",
    },
    {
      option: "default_role",
      of: "agents",
      others: "frameworks",
      need: "the same resource role, if all resources are reserved",
    },
    {
      option: "resources",
      of: "agents",
      others: "frameworks",
      need: "the resource role of the reservation, if all resources are reserved",
    },
  ],
  "limits-disagree": [
    {
      option: "jute.maxbuffer",
      of: "ensemble",
      others: "frameworks",
      need: "the same value in their JVM, if it exceeds 4 MB",
    },
  ],
  "setting-risky": [
    {
      option: "containerizers = docker",
      of: "agents",
      others: "executors",
      need: "`executor_registration_timeout` with enough time to pull images",
    },
    {
      option: "LIBPROCESS_SSL_ENABLED",
      of: "agents",
      others: "executors",
      need: "the same variables in `executor_environment_variables`; mesosc passes them on if the option is not set",
    },
  ],
  "ciphers-mismatch": [
    {
      option: "LIBPROCESS_SSL_CIPHERS",
      of: "masters",
      others: "agents, frameworks",
      need: "one of these ciphers, if they use TLS",
    },
  ],
  "tls-mismatch": [
    {
      option: "LIBPROCESS_SSL_ENABLED",
      of: "masters",
      others: "agents, frameworks",
      need: "the same value, unless `LIBPROCESS_SSL_SUPPORT_DOWNGRADE` is set",
    },
    {
      option: "LIBPROCESS_SSL_ENABLED",
      of: "agents, frameworks",
      others: "masters",
      need: "the same value, unless `LIBPROCESS_SSL_SUPPORT_DOWNGRADE` is set",
    },
  ],
  "zk-timing": [
    {
      option: "minSessionTimeout",
      of: "ensemble",
      others: "masters, agents, frameworks",
      need: "a session timeout of at least `minSessionTimeout`",
    },
    {
      option: "maxSessionTimeout",
      of: "ensemble",
      others: "masters, agents, frameworks",
      need: "a session timeout of at most `maxSessionTimeout`",
    },
  ],
};
