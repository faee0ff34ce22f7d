"""The stages that all operations share: gather, survey, release and summary."""
