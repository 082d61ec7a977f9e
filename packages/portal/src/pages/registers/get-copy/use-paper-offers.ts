/** The papers that this office offers, for the pages that lead to them. */
import { officeRegisters } from "../../../office.ts";
import { loadProfiles } from "../../../profiles.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/paper-offers.ts";
import { findAskedProfiles, listPaperOffers, type PaperOffer } from "./paper-offers.ts";

/** Undefined while they are loading. @param searchText keeps only the papers that it asks for */
export function usePaperOffers(words: typeof en, searchText?: string): PaperOffer[] | undefined {
  const { language } = useShell();
  const needsProfiles = searchText !== "";
  const { value: profiles } = useRemote(
    () => loadProfiles(needsProfiles ? officeRegisters : []),
    String(needsProfiles),
  );
  const asked = profiles && (searchText === undefined ? profiles : findAskedProfiles(profiles, searchText));
  return asked && listPaperOffers(words, asked, language);
}
