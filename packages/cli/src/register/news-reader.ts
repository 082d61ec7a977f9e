/** Reads each event of a register once, also across a restore, which gives the ids of lost events out again. */
import type { RegisterNews } from "@attestry/core/client";

/** A restore repeats no application's number. */
const keyOf = ({ document, application, type }: RegisterNews): string => `${document?.register} ${application} ${type}`;

/**
 * @param list the newest events after that id, the newest first
 * @returns a function that gives the events that it has not given before, the newest first
 */
export function createNewsReader(
  list: (query: { readonly after?: number }) => Promise<readonly RegisterNews[]>,
): () => Promise<readonly RegisterNews[]> {
  const givenKeys = new Set<string>();
  let newest: RegisterNews | undefined;

  async function listSince(known: RegisterNews): Promise<readonly RegisterNews[]> {
    const news = await list({ after: known.id - 1 });
    return news.some((item) => item.id === known.id && keyOf(item) === keyOf(known)) ? news : list({});
  }

  return async () => {
    const news = await (newest === undefined ? list({}) : listSince(newest));
    [newest] = news;
    const unread = news.filter((item) => !givenKeys.has(keyOf(item)));
    for (const item of unread) givenKeys.add(keyOf(item));
    return unread;
  };
}
