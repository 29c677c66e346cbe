description: The logs and loads of quick in six short blocks, which give confidence intervals; the default if an option lists several values.
extends: quick
blocks: 6
observation:
  time: 500ms
  rehearsal: 30s
powerCuts: 1s
