/** A call reads its options only once its code has loaded. By then the caller may have changed them for the next call. */

/** The objects among the options that are plain data. The others, such as keys, keep their identity. */
const dataOptionNames = new Set(["supersedes", "set", "holds", "values"]);

const isPlainObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** Anything but a plain object is returned as it is, for `checkOptions` to judge. */
export function copyOptions<T>(options: T): T {
  if (!isPlainObject(options)) return options;
  return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, copyValue(name, value)])) as T;
}

/** Copies each item as `copyOptions` does. Anything but a list is returned as it is. */
export function copyItems<T>(items: readonly T[]): readonly T[] {
  return Array.isArray(items) ? items.map((item: T) => copyOptions(item)) : items;
}

function copyValue(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return [...value];
  return dataOptionNames.has(name) && isPlainObject(value) ? { ...value } : value;
}
