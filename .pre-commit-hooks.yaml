# Hooks for pre-commit; mesosc itself must be on the PATH.
- id: mesosc-check
  name: mesosc check
  description: Checks cluster files for errors, including blocked changes.
  # Checks the whole project, because a changed file may be included by another one and not be a cluster by itself.
  entry: mesosc check .
  pass_filenames: false
  language: system
  # A cluster can read any file, and pre-commit doesn't match deleted files.
  always_run: true
- id: mesosc-fix
  name: mesosc check --fix
  description: Applies the safe fixes to cluster files, and reports the remaining errors.
  entry: mesosc check --fix .
  pass_filenames: false
  language: system
  always_run: true
- id: mesosc-check-daemon-files
  name: mesosc check --daemon-files
  description: Checks zoo.cfg, Compose files and Mesos' option files for errors.
  # Checks the whole project, because the files of the servers must agree, and are recognized by their content.
  entry: mesosc check --daemon-files .
  pass_filenames: false
  language: system
  always_run: true
- id: mesosc-fmt
  name: mesosc fmt
  description: Formats cluster files in the canonical style.
  entry: mesosc fmt
  language: system
  files: \.mesos$
