"""Runs cases.txt against the host scripts and against their model, so that a test can compare the results."""
