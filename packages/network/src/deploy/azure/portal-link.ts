/** The address at which Azure's portal offers a template for deployment. */
import { AttestryError } from "@attestry/core";
import { isGovernment } from "./azure-regions.ts";

/**
 * @param filesUrl the folder in which the portal can read the template and its form. Without it, the page on which
 * one loads the template from a file, and gets a plain form.
 * @throws USAGE
 */
export function portalLink(region: string, filesUrl?: string): string {
  const page = `https://portal.azure.${isGovernment(region) ? "us" : "com"}/#create/Microsoft.Template`;
  if (filesUrl === undefined) return page;
  const folder = URL.parse(filesUrl);
  if (folder?.protocol !== "https:")
    throw new AttestryError("USAGE", "--files-url takes the HTTPS address of a folder.");
  // The query may hold a shared access signature.
  const encodedUrlOf = (name: string): string =>
    encodeURIComponent(`${folder.origin}${folder.pathname.replace(/\/?$/, "/")}${name}${folder.search}`);
  return `${page}/uri/${encodedUrlOf("mainTemplate.json")}/createUIDefinitionUri/${encodedUrlOf("createUiDefinition.json")}`;
}
