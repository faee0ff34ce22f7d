"""Pure functions of the cluster model: which steps remain, and whether an action is safe now."""
