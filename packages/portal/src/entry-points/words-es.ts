/** The Spanish text that an extension's dictionary includes. */

export { mappingWords } from "../words/es/register-mapping.ts";
export { publication } from "../words/es/register-publication.ts";
export { refusalWords } from "../words/es/register-refusals.ts";
