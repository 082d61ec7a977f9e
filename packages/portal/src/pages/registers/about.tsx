/** The names, places and dates by which people recognize a record or an application in a list. */
import type { VNode } from "preact";

export function About({ texts = [] }: { readonly texts?: readonly string[] | undefined }): VNode | null {
  if (texts.length === 0) return null;
  return (
    <p>
      <bdi>{texts.join(" · ")}</bdi>
    </p>
  );
}
