/** Finds the document that another cites by book or reel, and page. */

/** A document that has a book and page: one of the tables, or one that was imported earlier. */
export interface BookDocument {
  readonly number: string;
  /** Like "212/17". */
  readonly book: string;
  /** Offices that restart their books each year, or keep a series for each district, have a page several times. */
  readonly year: string | undefined;
  /** The register does not keep it, so it is unknown for an earlier import. */
  readonly district?: string | undefined;
  /** Given for an earlier import, where a common parcel stands in for the district. */
  readonly parcels?: readonly string[];
}

/** "0212/017" and "212/17" are one page. */
const normalize = (text: string): string => text.toUpperCase().replace(/\b0+(?=\d)/g, "");
const mayBeSame = (first: string | undefined, second: string | undefined): boolean =>
  first === undefined || second === undefined || normalize(first) === normalize(second);

/** Returns a function that lists the numbers of the documents that a reference may mean. */
export function createBookFinder(
  documents: Iterable<BookDocument>,
): (citation: Pick<BookDocument, "book" | "year" | "district">, citingParcels: readonly string[]) => string[] {
  const documentsByBook = Map.groupBy(documents, ({ book }) => normalize(book));
  return ({ book, year, district }, citingParcels) => {
    const matches = (documentsByBook.get(normalize(book)) ?? []).filter(
      (document) =>
        mayBeSame(year, document.year) &&
        mayBeSame(district, document.district) &&
        (district === undefined || (document.parcels?.some((parcel) => citingParcels.includes(parcel)) ?? true)),
    );
    return [...new Set(matches.map(({ number }) => number))];
  };
}
