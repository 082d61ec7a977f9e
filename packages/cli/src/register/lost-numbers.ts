/** Tells whoever searches a register that a restore has lost some of its numbers. */
import type { LostNumbers } from "@attestry/core/client";
import { type Output, sanitize } from "../terminal/output.ts";

export function printLostNumbers(lost: readonly LostNumbers[], output: Output): void {
  for (const { first, last, since, until } of lost)
    output.note(
      sanitize(
        `Lost numbers: ${first} to ${last}. What was registered between ${since} and ${until} is listed only if it was registered again.`,
      ),
    );
}
