"""Removes passwords from a record that has them in plain text, as those of mesosc 0.11 and earlier can.

`withHiddenPasswords` in src/operations/state/lines.ts does the same for the records that the compiler writes.
"""

from collections.abc import Mapping
from typing import cast

from ..base.passwords import mask_passwords
from .records import Record, digest_like, stored_secret


def without_passwords(record: Record, planned: Record | None, key: bytes) -> Record:
    """Replaces a string with its digest if it has a password, or if the `planned` value of the setting is a secret."""

    def hidden(value: object, name: str, model: object) -> object:
        if isinstance(value, list):
            return [each if each in _items(model) else hidden(_as_in(model, each, key), "", None) for each in value]
        if isinstance(value, str) and value != model and mask_passwords(value, name) != value:
            return stored_secret(value, key)
        return digest_like(value, model, key)

    def section(name: str) -> Mapping[str, object]:
        return cast("Mapping[str, object]", planned.service.get(name, {}) if planned else {})

    fields: dict[str, object] = {}
    for field, content in record.service.items():
        if field == "jvm":
            fields[field] = hidden(content, "", section(field))
        elif field in ("options", "environment") and isinstance(content, dict):
            fields[field] = {name: hidden(value, name, section(field).get(name)) for name, value in content.items()}
        elif field == "limits" and isinstance(content, dict):
            fields[field] = {name: mask_passwords(value) for name, value in content.items()}
    return record.with_service(**fields)


def _items(value: object) -> list[object]:
    return value if isinstance(value, list) else []


def _as_in(model: object, item: object, key: bytes) -> object:
    """The digest of an item, if the list `model` has that digest."""
    secret = stored_secret(item, key) if isinstance(item, str) else item
    return secret if secret in _items(model) else item
