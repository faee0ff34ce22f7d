# Hooks for pre-commit; mesosc itself must be on the PATH.
- id: mesosc-check
  name: mesosc check
  description: Checks cluster files for errors.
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
- id: mesosc-fmt
  name: mesosc fmt
  description: Formats cluster files in the canonical style.
  entry: mesosc fmt
  language: system
  files: \.mesos$
