/** English words for the recorded documents that name a parcel. */
export const words = {
  noEntries: "This register lists no mortgage, restriction or notice. Check the recorded documents below too.",
  heading: "Recorded documents that name this parcel",
  indexedAs: (parcel: string): string => `Indexed under ${parcel}`,
  released: "Released by",
  void: "Void by the court order",
  canceled: "Recorded in error",
  review: "Under review",
  readLater: "Read the later documents",
  unknown: "This page could not check whether it is still in force.",
  nothingFound: "A search of the index by this parcel’s number found no public document.",
  limits:
    "These documents are on record, which does not prove ownership or validity. This is not a title search. It leaves out documents that are withheld from the public, or indexed only under a name or another number.",
  incomplete: "The index could not be searched in full, so documents may be missing here. Try again later.",
  lost: "The agency lost some entries of this index, so a document may be missing here. Ask the agency.",
  closed: "This page leaves these documents out, since their index is not public. Ask the agency for a search.",
};
