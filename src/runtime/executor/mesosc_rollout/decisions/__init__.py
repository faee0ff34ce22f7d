"""Pure functions of that picture: which steps remain, and whether an action is safe now."""
