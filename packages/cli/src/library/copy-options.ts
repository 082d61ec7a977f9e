/** A call reads its options only once its code has loaded. By then the caller may have changed them for the next call. */

/** The objects among the options that are plain data. The others, such as keys, keep their identity. */
const dataOptionNames = new Set(["supersedes", "set", "holds"]);

const isPlainObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** Anything but a plain object is returned as it is, for `checkOptions` to judge. */
export function copyOptions<T>(options: T): T {
  if (!isPlainObject(options)) return options;
  return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, copyValue(name, value)])) as T;
}

function copyValue(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return [...value];
  return dataOptionNames.has(name) && isPlainObject(value) ? { ...value } : value;
}
