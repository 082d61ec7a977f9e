/** All that the page needs for a folder, mail or archive. It is loaded only when one is dropped. */
export { ContainerResults, containerTitle } from "./container-results.tsx";
export { type DocumentResult, documentsIn, followDocuments, verifyFolder } from "./verify-documents.ts";
