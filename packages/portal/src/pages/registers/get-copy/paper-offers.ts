/** The paper that people ask of each register, named from its profile, and which of these papers a search means. */
import { hasCounter, type LocalizedText, localize, type Profile } from "@attestry/core/internal/register";
import type { words as en } from "../../../words/en/paper-offers.ts";
import { getCopyHref } from "../register-hrefs.ts";

export interface PaperOffer {
  readonly href: string;
  /** "Birth Certificate". */
  readonly label: string;
}

const certificateTitlesOf = ({ certificates }: Profile): LocalizedText[] =>
  Object.values(certificates).flatMap(({ title }) => title ?? []);
const documentKindsOf = (profile: Profile): LocalizedText[] =>
  hasCounter(profile) ? Object.values(profile.fields["kind"]?.choices ?? {}) : [];
const isLand = ({ parts }: Profile): boolean => parts["parcels"] !== undefined;

export function paperOfferOf(words: typeof en, profile: Profile, language: string): PaperOffer {
  const href = getCopyHref(profile.register);
  const examples = documentKindsOf(profile)
    .slice(0, 2)
    .map((kind) => localize(kind, language).toLocaleLowerCase(language));
  if (examples.length > 0) return { href, label: words.recordedCopy(examples.join(", ")) };
  const [title = isLand(profile) ? profile.extract : undefined] = certificateTitlesOf(profile);
  const label = localize(title, language) ?? words.copyFrom(localize(profile.title, language) ?? profile.register);
  return { href, label };
}

/** Registers that issue the same kind of paper are told apart by their titles, or else by their names. */
export function listPaperOffers(words: typeof en, profiles: readonly Profile[], language: string): PaperOffer[] {
  const offers = profiles.map((profile) => ({
    ...paperOfferOf(words, profile, language),
    title: localize(profile.title, language),
    register: profile.register,
  }));
  return offers.map(({ href, label, title, register }) => {
    const twins = offers.filter((other) => other.label === label && other.href !== href);
    if (twins.length === 0) return { href, label };
    const isTitleUnique = title !== undefined && twins.every((twin) => twin.title !== title);
    return { href, label: words.inRegister(label, isTitleUnique ? title : register) };
  });
}

/** Without accents and plural endings. Words of up to three letters, such as "of" and "del", are left out. */
function stemsOf(text: string): string[] {
  const words =
    text
      .normalize("NFD")
      .replaceAll(/\p{M}/gu, "")
      .toLowerCase()
      .match(/[\p{L}\p{N}]{4,}/gu) ?? [];
  return words.map((word) => word.replace(/e?s?$/, ""));
}

const paperStems = stemsOf(
  "certificate certified copy copies extract abstract certificado certificada copia acta partida constancia extracto",
);
/** Every register has these in its names. */
const commonStems = stemsOf("register record from other registro otro");
const landWords = "house home property casa propiedad terreno vivienda";

/** In both languages, since people may search in one on a page in the other. */
function subjectStemsOf(profile: Profile): string[] {
  const texts = [profile.title, profile.record, ...certificateTitlesOf(profile), ...documentKindsOf(profile)];
  const names = [...texts.flatMap((text) => [text?.en, text?.es]), isLand(profile) ? landWords : ""];
  return stemsOf(names.join(" ")).filter((stem) => !paperStems.includes(stem) && !commonStems.includes(stem));
}

/** The registers whose paper the text asks for: all of them for a bare "certificate", and none for a name or address. */
export function findAskedProfiles(profiles: readonly Profile[], text: string): Profile[] {
  const stems = stemsOf(text);
  const namesPaper = stems.some((stem) => paperStems.includes(stem));
  const matches = profiles.filter((profile) => {
    const subjects = subjectStemsOf(profile);
    const isSubject = (stem: string): boolean => subjects.includes(stem);
    return stems.some(isSubject) && (namesPaper || (stems.every(isSubject) && !/\d/.test(text)));
  });
  return matches.length === 0 && namesPaper ? [...profiles] : matches;
}
