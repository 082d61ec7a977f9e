/** Does on a page of the portal what a visitor would do by hand. */

/** Waits for the element. Never settles once the signal is aborted. */
export function whenPresent<Found extends HTMLElement>(
  page: Document,
  selector: string,
  signal?: AbortSignal,
): Promise<Found> {
  return whenFound(page, () => page.querySelector<Found>(selector), signal);
}

/** The same for anything that a change of the page may bring about. */
export function whenFound<Found>(page: Document, find: () => Found | null, signal?: AbortSignal): Promise<Found> {
  return new Promise((resolve) => {
    const observer = new MutationObserver(check);
    function check(): void {
      const found = find();
      if (found === null && !signal?.aborted) return;
      observer.disconnect();
      if (found !== null && !signal?.aborted) resolve(found);
    }
    observer.observe(page, { childList: true, subtree: true });
    check();
  });
}

/** Chooses the files in the page's drop area. */
export async function offerFiles(page: Document, files: readonly File[], signal?: AbortSignal): Promise<void> {
  // The folded details of a verdict have another area, for a trust file.
  const input = await whenPresent<HTMLInputElement>(page, ".file-drop input:not(details *)", signal);
  const transfer = new DataTransfer();
  // A frame has classes of its own, and its page would not recognize a file of the tour's.
  const { File: PageFile } = page.defaultView ?? globalThis;
  for (const file of files) transfer.items.add(new PageFile([file], file.name, { type: file.type }));
  input.files = transfer.files;
  input.dispatchEvent(new Event("change", { bubbles: true }));
}

export async function fillField(page: Document, selector: string, value: string): Promise<void> {
  const field = await whenPresent<HTMLTextAreaElement | HTMLSelectElement>(page, selector);
  field.value = value;
  for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
}
