/** English words of the page `missing`. */
export const words = {
  title: "Page not found",
  text: "There is nothing at this URL. Check that it was typed or copied completely. This says nothing about your document.",
  verify: "Check a document",
  search: "Search by record number",
};
