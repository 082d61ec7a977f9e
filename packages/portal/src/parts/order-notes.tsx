/** Whether an order was served, and whether it has changed since the paper. */
import type { OrderStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { orderNotesOf, useOrderWords } from "./order-words.ts";

export function OrderNotes({ order }: { readonly order: OrderStatus }): VNode {
  const { words, formatDay } = useOrderWords();
  return (
    <>
      {orderNotesOf(words, order, formatDay).map((note) => (
        <p key={note}>
          <strong>{note}</strong>
        </p>
      ))}
    </>
  );
}
