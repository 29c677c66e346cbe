description: The logs and loads of quick in six short blocks, which give confidence intervals; the default if an option lists several values, or asks for more than two blocks.
extends: quick
blocks: 6
observation:
  time: 500ms
  rehearsal: 20s
powerCuts: 1s
