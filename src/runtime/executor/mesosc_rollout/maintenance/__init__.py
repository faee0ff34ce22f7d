"""`mesosc restart`, `stop` and `start`: steps that deploy no files."""
