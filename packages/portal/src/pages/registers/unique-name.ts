/** Makes the names of rule files and profiles from what people type. */

/** The name that a rule file has for this label, and that is not among `takenNames`: "dogs-name" for "Dog’s name". */
export function toUniqueName(label: string, takenNames: readonly string[] = []): string {
  const normalized = label
    .normalize("NFKD")
    .replace(/[\p{M}'’]/gu, "")
    .toLowerCase()
    .slice(0, 48);
  const name = normalized.match(/[a-z0-9]+/g)?.join("-") ?? "x";
  for (let count = 1; ; count++) {
    const candidate = count === 1 ? name : `${name}-${count}`;
    if (!takenNames.includes(candidate) && !(candidate in Object.prototype) && candidate !== "prototype")
      return candidate;
  }
}
