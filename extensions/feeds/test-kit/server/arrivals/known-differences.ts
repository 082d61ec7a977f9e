/** Every way in which the answers about a typed, an imported and a fed record may differ. A fault does not belong here. */
import type { Difference } from "./compare-answers.ts";

interface KnownDifference extends Pick<Difference, "odd"> {
  readonly register: string;
  /** Each must match a difference. */
  readonly paths: readonly RegExp[];
  readonly reason: string;
}

/** A field in a record or an export. */
const field = (name: string): RegExp => new RegExp(`\\.fields\\.${name}(\\.value)?$|\\.values: ${name} = `);

const knownDifferences: readonly KnownDifference[] = [
  {
    register: "instruments",
    odd: "typed",
    paths: [field("fee"), field("counter-bill"), /extracts: (Fee|10\.00 USD)$/],
    reason: "Only the counter charges a fee.",
  },
  {
    register: "instruments",
    odd: "typed",
    paths: [
      field("recorded"),
      /unshielded\.instruments\.\d\.recorded$/,
      /(certified-copy|extracts): TODAY( at CLOCK \S+)?$/,
    ],
    reason: "The counter knows the second of recording. The office's table gives only the day.",
  },
  {
    register: "instruments",
    odd: "typed",
    paths: [/-copy: Kent County Instrument \S+ Recorded TODAY( at CLOCK \S+ Mortgage · Pages: 1 · Fee: \$10\.00)?$/],
    reason: "A stamp has the time and the line of the fee only if the counter knows them.",
  },
  {
    register: "instruments",
    odd: "fed",
    paths: [field("clerk"), /extracts: (Clerk|as registrar \(token\))$/],
    reason: "No clerk has handled a fed instrument until one shields it.",
  },
  {
    register: "instruments",
    odd: "imported",
    paths: [field("note"), /extracts: (Why it was corrected|From the book)$/],
    reason: "An import has no images. The clerk who adds one says why.",
  },
  {
    register: "instruments",
    odd: "imported",
    paths: [/^arrived\/visitor\/alert$/],
    reason: "An alert tells of a new recording. An import copies old ones.",
  },
  {
    register: "births",
    odd: "typed",
    paths: [/certificate: Registered on TODAY$/],
    reason:
      "The day on which a record was copied is not the day of its registration, so that line names the source instead.",
  },
];

/** The differences that have no reason, and the entries of the list that no longer explain any. */
export function findUnexplained(
  register: string,
  differences: readonly Difference[],
): { unlisted: Difference[]; stale: string[] } {
  const entries = knownDifferences
    .filter((known) => known.register === register)
    .flatMap(({ odd, paths, reason }) =>
      paths.map((path) => ({
        label: `${path}: ${reason}`,
        explains: (difference: Difference) => difference.odd === odd && path.test(difference.path),
      })),
    );
  return {
    unlisted: differences.filter((difference) => !entries.some(({ explains }) => explains(difference))),
    stale: entries.flatMap(({ label, explains }) => (differences.some(explains) ? [] : label)),
  };
}
