// Caches results of pure functions. After an edit, the language server reuses the results for unchanged objects.

/** Caches one result per object for as long as the object lives. The object must not change. */
export function memoize<Of extends object, T extends object | string | boolean>(compute: (of: Of) => T): (of: Of) => T {
  const cache = new WeakMap<Of, T>();
  return (of) => {
    const found = cache.get(of);
    if (found !== undefined) return found;
    const result = compute(of);
    cache.set(of, result);
    return result;
  };
}

/** Caches one result per string for as long as the returned function lives. */
export function memoizeText<T, Key extends string = string>(compute: (text: Key) => T): (text: Key) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const found = cache.get(text);
    if (found !== undefined || cache.has(text)) return found as T;
    const result = compute(text);
    cache.set(text, result);
    return result;
  };
}

/** Caches one result per object and string, such as a version. */
export function memoizeByText<Of extends object, T>(compute: (of: Of, text: string) => T): (of: Of, text: string) => T {
  const cache = memoize((of: Of) => memoizeText((text) => compute(of, text)));
  return (of, text) => cache(of)(text);
}

/**
 * Caches only the last result, and reuses it for equal arguments. Arrays and plain objects are compared by content, so they must
 * not change afterwards. Other objects, such as secrets, are compared by identity.
 */
export function memoizeLast<Arguments extends readonly unknown[], T>(
  compute: (...values: Arguments) => T,
): (...values: Arguments) => T {
  let last: { readonly values: Arguments; readonly result: T } | undefined;
  return (...values) => {
    if (last === undefined || !isEqual(last.values, values)) last = { values, result: compute(...values) };
    return last.result;
  };
}

function isEqual(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (Array.isArray(left) && Array.isArray(right))
    return left.length === right.length && left.every((item, index) => isEqual(item, right[index]));
  if (!isPlain(left) || !isPlain(right)) return false;
  const keys = Object.keys(left);
  return isEqual(keys, Object.keys(right)) && keys.every((key) => isEqual(left[key], right[key]));
}

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
