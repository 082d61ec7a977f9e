/** The letters of a name, without the differences that no search should mind. */

/** Letters that Unicode does not decompose, with their usual ASCII spellings. */
const asciiSpellings: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  þ: "th",
  ð: "d",
  đ: "d",
  ł: "l",
  ø: "o",
  ı: "i",
  ħ: "h",
  ŧ: "t",
};

/** Replaces those letters with their ASCII spellings: "weiß" becomes "weiss". */
export function withAsciiLetters(lowerCase: string): string {
  return lowerCase.replace(/[ßæœþðđłøıħŧ]/g, (letter) => asciiSpellings[letter] ?? letter);
}

/** In lower case, without accents. */
export function toPlainLetters(text: string): string {
  return withAsciiLetters(text.normalize("NFKD").toLowerCase().replace(/\p{M}/gu, ""));
}

/** Makes "mueller" equal "muller", and "gaard" "gard". */
export const foldVowels = (plain: string): string => plain.replace(/(a)[ae]+|([ou])e+/g, "$1$2");
