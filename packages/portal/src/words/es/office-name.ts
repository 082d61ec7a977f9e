/** The agency that runs this site. A text about a proof must not use it: the proof may be another agency's. */
import { agency } from "../../agency.ts";

/** At the start of a sentence. */
export const office: string = agency?.name ?? "Esta agencia";
