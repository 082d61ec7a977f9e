/**
 * Microsoft's libraries, which `attestry install azure` (or `npm run setup:azure`) installs, loaded on first use.
 *
 * They are not bundled, because they are larger than all of Attestry's other parts together.
 */
import { findAddOn, loadAddOn } from "@attestry/platform/internal/add-ons";

/**
 * Loads a library, and casts it to `T`.
 * @param dependent a library that depends on `name`; the copy of `name` that it uses is loaded
 * @throws USAGE when it is not installed
 */
export function loadSdk<T>(name: string, dependent?: string): T {
  return loadAddOn("azure", name, dependent);
}

/** Whether a library is installed; does not load it. */
export function hasSdk(name: string): boolean {
  return findAddOn("azure", name) !== undefined;
}
