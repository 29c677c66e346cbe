# What `ackmark check` checks if no system is named: commits of 4 KiB that share each sync while they wait.
systems:

- name: a plain log
  version: any
  source: none
  configure: {in: none, line: '{name} = {value}'}
  writes: {size: 4KiB, file: overwritten}
  settings:
  - set: {sync: each group}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    source: none
