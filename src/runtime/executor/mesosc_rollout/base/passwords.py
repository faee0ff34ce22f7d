"""Masks passwords that aren't declared as secrets, as src/support/plain-passwords.ts does. Both pass the same test cases."""

import re
from functools import lru_cache

from .passwords_generated import FORMS, HARMLESS, PASSWORD_NAME


# The records of most nodes have the same values.
@lru_cache(maxsize=4096)
def mask_passwords(text: str, name: str = "", mask: str = "(secret)") -> str:
    """Replaces the passwords in a text with the mask. `name` is the key or the file name that the text belongs to."""
    if PASSWORD_NAME.search(name) and not HARMLESS.search(text):
        return mask
    spans = []
    for match in (each for form in FORMS for each in form.finditer(text)):
        quote = re.match(r"""\\?["']""", match[2])
        width = quote.end() if quote else 0
        start, end = match.start(2) + width, match.end(2) - width
        if not HARMLESS.search(text[start:end]):
            spans.append((start, end))
    masked, done = "", 0
    for start, end in sorted(spans):
        if start >= done:
            masked += text[done:start] + mask
        done = max(done, end)
    return masked + text[done:]
