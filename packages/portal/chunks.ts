/**
 * Groups the pages' modules into shared files. By default, the bundler makes a file for each set of pages that share a
 * module, and a page then takes up to forty small requests, which also compress badly. A group also gets the modules
 * that its modules import, unless they are in an earlier group.
 */
import type { CodeSplittingGroup } from "rolldown";

/** Passkeys need the registers' code, which other pages load only when somebody signs in. */
const generalPart = /portal[\\/]src[\\/](parts[\\/])?(?!passkey)[^\\/]+$/;
/** Helpers that the registers share with other pages, which must not have to load the registers' code to get them. */
const generalHelper = /x509[\\/](der|pem)\.ts$|async[\\/]retry\.ts$/;

export const chunkGroups: CodeSplittingGroup[] = [
  { name: "frame", tags: ["$initial"] },
  { name: "front-page", test: /pages[\\/]verify[\\/]index\.tsx$/ },
  { name: "parts", test: (id) => generalPart.test(id) || generalHelper.test(id), minShareCount: 4 },
  // Every page but the front page loads this first. The other two are too small for a request of their own.
  { name: "inner-frame", test: /src[\\/](inner-frame|own-counters)\.ts$|parts[\\/]empty-state\.tsx$/ },
  { name: "metres", test: /track[\\/]metres\.ts$/ }, // shared by the registers' maps and the recordings' tracks
  { name: "register-parts", test: /pages[\\/]registers[\\/][^\\/]+$|src[\\/]passkeys\.ts$/, minShareCount: 3 },
];
