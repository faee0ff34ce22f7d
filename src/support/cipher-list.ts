// Evaluates OpenSSL cipher lists such as `ECDHE+AESGCM:AES128-SHA:!DHE`, as far as that is possible without OpenSSL.

/** Keywords that select a key exchange, with a pattern for the names of their ciphers. */
const keyExchanges: readonly (readonly [keyword: RegExp, names: RegExp])[] = [
  [/^(?:k?ECDHE|k?EECDH|ECDH)$/, /^ECDHE-/],
  [/^(?:k?DHE|k?EDH|DH)$/, /^(?:DHE|EDH)-/],
  [/^k?RSA$/, /^(?:AES|CAMELLIA|ARIA|DES|RC4|SEED|IDEA)/],
];

/** Whether the list may allow the cipher. A keyword such as `HIGH` may stand for any cipher. */
export function mayAllowCipher(list: string, cipher: string): boolean {
  let isAllowed = false;
  for (const item of itemsOf(list)) {
    const isRemoval = /^[!-]/.test(item);
    const isSelected = selects(isRemoval ? item.slice(1) : item, cipher);
    if (!isRemoval) isAllowed ||= isSelected !== false;
    else if (isSelected === true && item.startsWith("!")) return false;
    else if (isSelected === true) isAllowed = false;
  }
  return isAllowed;
}

/** The ciphers that the list may allow; undefined if it adds some by keyword. */
export function ciphersIn(list: string): readonly string[] | undefined {
  const added = itemsOf(list).filter((item) => !/^[!-]/.test(item));
  return added.every(isCipherName) ? added.filter((cipher) => mayAllowCipher(list, cipher)) : undefined;
}

/** Whether a server with this type of key (`rsa`, `ec` or `dsa`) can use a cipher. Accepts OpenSSL's and Java's names. */
export function fitsKey(cipher: string, keyType: string): boolean {
  if (isTls13Suite(cipher)) return keyType !== "dsa";
  if (cipher.includes("ECDSA")) return keyType !== "rsa" && keyType !== "dsa";
  return keyType === (cipher.includes("DSS") ? "dsa" : "rsa");
}

export function isTls13Suite(cipher: string): boolean {
  return /^TLS_(?:AES|CHACHA20)_/.test(cipher);
}

/** Without `+ITEM` and `@STRENGTH`, which add no cipher. */
function itemsOf(list: string): readonly string[] {
  return list.split(/[:, ]+/).filter((item) => /^[^+@]/.test(item));
}

function isCipherName(item: string): boolean {
  return item.includes("-");
}

/** Returns undefined if the answer is unknown. Keywords joined by `+` must all match. */
function selects(item: string, cipher: string): boolean | undefined {
  if (isCipherName(item)) return item === cipher;
  const results = item.split("+").map((word) => keyExchanges.find(([keyword]) => keyword.test(word))?.[1].test(cipher));
  if (results.includes(false)) return false;
  return results.includes(undefined) ? undefined : true;
}
