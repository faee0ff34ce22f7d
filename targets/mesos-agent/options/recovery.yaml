# yaml-language-server: $schema=../../schemas/yaml/options.json
options:
  - name: recover
    summary: What a restarted agent does with executors that are still running
    type: string
    values: [cleanup, reconnect]
    valueSummaries:
      cleanup: Kills the executors of the previous run, and exits
      reconnect: Reconnects to the executors of the previous run
    default:
      - { value: reconnect }
    risky:
      - when: { is: [cleanup] }
        why: kills all tasks and stops the agent whenever it starts

  - name: recovery_timeout
    summary: Time executors wait for a restarted agent to recover
    type: duration
    unit: mesos
    default:
      - { value: 15mins }
    notes:
      - text: Executors terminate themselves if the agent is unavailable for longer.
      - text: Executors keep the value that they started with.
        sources:
          - "apache/mesos: src/slave/slave.cpp (executorEnvironment)"
    risky:
      - when: { is: [0ns] }
        why: kills all tasks whenever the agent restarts
