// Escapes characters that a terminal would interpret or hide, such as control characters and direction overrides.

const nonPrinting =
  /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\ud800-\udfff]/gu;

/** The result is always one line. Escape becomes `␛`, and a direction override becomes `<U+202E>`. */
export function escapeControls(text: string): string {
  return text.replace(nonPrinting, (character) => {
    const code = character.charCodeAt(0);
    if (code < 0x20) return String.fromCharCode(0x2400 + code);
    if (code === 0x7f) return "␡";
    return `<U+${code.toString(16).toUpperCase().padStart(4, "0")}>`;
  });
}
