/** What offices call the columns of births. Imports and nightly exports both guess by these names. */
import { normalizeHeader, stripHeaderRemarks } from "./well-known-columns.ts";

/** For each field, the header words that say whose name it is, such as "mother" in MOTHER_SURNAME. */
export const personWordsByField: Readonly<Record<string, string>> = {
  name: "child|baby|kind|kindes|enfant|",
  mother: "mother|mutter|mere|madre",
  father: "father|vater|pere|padre",
};

/** The field's name in the rules of births, so that their steps can correct it later. */
export function birthFieldOf(column: string, allColumns: readonly string[] = []): string | undefined {
  const normalizedHeader = normalizeHeader(stripHeaderRemarks(column));
  // "Kind" is German for a child, and English for a type.
  if (normalizedHeader === "kind" && allColumns.some((other) => other !== column && birthFieldOf(other) === "name"))
    return undefined;
  return Object.entries(headersByBirthField).find(([, names]) => names.includes(normalizedHeader))?.[0];
}

const headersByBirthField: Readonly<Record<string, readonly string[]>> = {
  name: ["name", "childsname", "childname", "nameofchild", "fullname", "nom", "nombre", "kind", "child", "enfant", "nombredelbautizado", "nombredelnino"],
  "date-of-birth": ["dateofbirth", "birthdate", "dob", "born", "dateborn", "childsdateofbirth", "childdob", "geburtsdatum", "geburtstag", "datedenaissance", "fechadenacimiento", "fechanacimiento"],
  "date-of-registration": ["dateofregistration", "registrationdate", "dateregistered", "registeredon", "whenregistered"],
  "place-of-birth": ["placeofbirth", "birthplace", "geburtsort", "lieudenaissance", "lugardenacimiento"],
  sex: ["sex", "gender", "geschlecht", "sexe", "sexo"],
  mother: ["mother", "mothersname", "mothername", "nameofmother", "mutter", "mere", "madre"],
  father: ["father", "fathersname", "fathername", "nameoffather", "vater", "pere", "padre"],
}; // biome-ignore format: a list of words
