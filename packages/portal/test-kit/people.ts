/** Staff in a real browser, each on a device of their own. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import { type OpenOptions, openPage } from "./browser.ts";
import { createPasskey } from "./staff-pages.ts";

export * from "./staff-pages.ts";

/** Opens an invitation on a new device, and does as `createPasskey`. */
export async function acceptInvitation(
  t: TestContext,
  link: string,
  { name, ...options }: OpenOptions & { readonly name?: string } = {},
): Promise<Page> {
  const page = (await openPage(t, link, options)) ?? assert.fail("There is no browser.");
  await createPasskey(page, name);
  return page;
}
