/**
 * Which of the pages' modules share a file. Left alone, the bundler makes a file for each set of pages that share a
 * module, and a page then takes up to forty small requests, which also compress badly. A group takes its modules'
 * imports along, except those of an earlier group.
 */
import type { CodeSplittingGroup } from "rolldown";

const generalPart = /portal[\\/]src[\\/](parts[\\/])?[^\\/]+$/;
/** Other pages use these too, and must not load the registers' code for them. */
const generalHelper = /x509[\\/](der|pem)\.ts$|async[\\/]retry\.ts$/;

export const chunkGroups: CodeSplittingGroup[] = [
  { name: "frame", tags: ["$initial"] },
  { name: "front-page", test: /pages[\\/]verify[\\/]index\.tsx$/ },
  { name: "parts", test: (id) => generalPart.test(id) || generalHelper.test(id), minShareCount: 4 },
  { name: "metres", test: /track[\\/]metres\.ts$/ }, // shared by the registers' maps and the recordings' tracks
  { name: "register-parts", test: /pages[\\/]registers[\\/][^\\/]+$/, minShareCount: 3 },
];
