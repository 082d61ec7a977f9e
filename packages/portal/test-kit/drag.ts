/** Drops files and folders of the disk on a page, as the system's file manager does; `setInputFiles` only chooses files. */
import type { Locator } from "playwright-core";

export async function dropPaths(target: Locator, paths: readonly string[]): Promise<void> {
  const page = target.page();
  await target.scrollIntoViewIfNeeded();
  // A page may still be scrolling to the result of an earlier drop. A child that fills the window cannot be missed.
  const cover = await target.evaluateHandle((element) => {
    const child = element.appendChild(element.ownerDocument.createElement("div"));
    Object.assign(child.style, { position: "fixed", inset: "0", zIndex: "1000" });
    return child;
  });
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [...paths], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await session.send("Input.dispatchDragEvent", { type, x: 100, y: 100, data });
  }
  await session.detach();
  await cover.evaluate((child) => child.remove());
}
