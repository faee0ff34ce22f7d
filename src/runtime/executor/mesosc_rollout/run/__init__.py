"""The state of a run, and what follows from it: the schedule, the review and the history."""
