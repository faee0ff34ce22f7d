# yaml-language-server: $schema=../../schemas/yaml/options.json
options:
  - name: cleanup_log_files
    summary: Days to keep log files; 0 keeps them forever
    type: integer
    minimum: 0
    storedAs: int32
    overflow: tolerated
    zero: keeps all log files
    since: 1.11.0-0.4.0
    default:
      - { value: 0 }
    ineffective:
      - when: { not: "0" }
        unless: { option: log_dir }
        severity: information
        why: Mesos writes log files only if `log_dir` is set
        sources:
          - "apache/mesos: src/logging/logging.cpp (initialize)"

  - name: container_logger
    summary: Module that handles the output of containers
    type: string
    values: []
    modules: true
    since: 0.27.0
    conflicts:
      - { option: containerizers, until: 1.0.4, has: external }
    outside:
      - text: if the new logger writes elsewhere, notify users who read the `stdout` and `stderr` of tasks
        sources:
          - https://mesos.apache.org/documentation/latest/logging/

  - name: external_log_file
    summary: Log file that the web interface shows, if Mesos doesn't manage it itself
    type: path
    since: 0.22.0
    notes:
      - text: The agent doesn't write this file. The web interface shows it instead of the log in `log_dir`.
        sources:
          - "apache/mesos: src/slave/slave.cpp (initialize)"

  - name: initialize_driver_logging
    summary: Also set up logging in scheduler and executor drivers
    type: boolean
    since: 0.20.0
    default:
      - { value: true }
    ineffective:
      - since: 1.0.0
        why: >-
          only frameworks and executors use it. Add `MESOS_INITIALIZE_DRIVER_LOGGING` to
          `executor_environment_variables`
        sources:
          - "apache/mesos: src/exec/exec.cpp"
          - "apache/mesos: src/executor/executor.cpp"

  - name: log_dir
    summary: Directory for log files; if unset, no log files are written
    type: path
    unpruned: { unless: { option: cleanup_log_files, not: "0" } }
    unsafeDefault:
      when: { option: quiet, is: "true" }
      unless: { option: log_dir }
      why: with `quiet = true` and no log directory, Mesos discards all messages except fatal errors
      help: set `quiet = false` to log to standard error, or `log_dir = "/var/log/mesos{instance}"` to write log files
      keep: '"/var/log/mesos{instance}"'
    notes:
      - text: Mesos starts a new file at each restart and whenever a file is full, and keeps the old ones. Only ClusterD can delete them, with `cleanup_log_files`.
        sources:
          - "apache/mesos@1.11.0: src/logging/logging.cpp; the bundled glog 0.4.0 has no log cleaner"
    outside:
      - text: update the tools that collect or delete the agent's log files
        sources:
          - https://mesos.apache.org/documentation/latest/logging/

  - name: logbufsecs
    summary: Number of seconds to buffer log messages before writing them
    type: integer
    storedAs: int32
    zero: disables buffering
    default:
      - { value: 0 }

  - name: logging_level
    summary: Minimum severity of messages to log
    documentedAs: log_level
    type: string
    values: [ERROR, INFO, WARNING]
    default:
      - { value: INFO }

  - name: memory_profiling
    summary: Enable the HTTP endpoints for memory profiling
    type: boolean
    since: 1.6.0
    default:
      - { value: false }
    notes:
      - text: "Requires jemalloc: set `LD_PRELOAD` to its library."
        sources:
          - "apache/mesos: 3rdparty/libprocess/src/memory_profiler.cpp"

  - name: quiet
    summary: Don't log to stderr
    type: boolean
    default:
      - { value: false }
    notes:
      - text: Without `log_dir`, the agent logs only fatal errors.
        sources:
          - "apache/mesos: src/logging/logging.cpp (initialize)"
    risky:
      - when: { is: "true" }
        unless: { option: log_dir }
        severity: information
        why: discards all messages except fatal errors unless `log_dir` is set
        sources:
          - "apache/mesos: src/logging/logging.cpp (initialize)"
