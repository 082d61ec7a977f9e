/** The names, places and dates by which people recognize a record or an application in a list. */
import type { RegisterRecord } from "@attestry/core/client";
import type { VNode } from "preact";

export function About({ texts = [] }: { readonly texts?: readonly string[] | undefined }): VNode | null {
  if (texts.length === 0) return null;
  return (
    <p>
      <bdi>{texts.join(" · ")}</bdi>
    </p>
  );
}

/** Names the land or the child. */
export function Subject({ record }: { readonly record: RegisterRecord | undefined }): VNode {
  const texts = ["place", "address", "name", "date-of-birth"].flatMap(
    (field) => record?.fields.find(({ name }) => name === field)?.value ?? [],
  );
  return <About texts={texts} />;
}
