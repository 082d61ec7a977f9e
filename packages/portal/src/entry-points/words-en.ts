/** The English text that an extension's dictionary includes. */

export { mappingWords } from "../words/en/register-mapping.ts";
export { publication } from "../words/en/register-publication.ts";
export { refusalWords } from "../words/en/register-refusals.ts";
