/** A reporter that prints why a case failed at once. Node's prints it only at the end, which a hung file never reaches. */
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";

// biome-ignore lint/style/noDefaultExport: Node loads a reporter's default export
export default async function* causes(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const event of events) {
    if (event.type !== "test:fail") continue;
    const { cause } = event.data.details.error;
    if (cause instanceof Error) yield `${inspect(cause).split("\n").slice(0, 12).join("\n")}\n`;
  }
}
