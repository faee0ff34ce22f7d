"""Restoring an ensemble from a backup."""
