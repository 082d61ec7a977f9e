/** The versions of the programs that new networks get, and what to say when one should not be relied on. */
import { msPerDay } from "@attestry/core/internal/units";

interface ProgramPin {
  readonly title: string;
  readonly version: string;
  /** The day on which this version was chosen, or last confirmed. */
  readonly pinnedOn: string;
  /** Set if its maker fixes no vulnerabilities in it any more. */
  readonly isUnmaintained?: true;
}

export type PinnedProgram = "geth" | "besu" | "fabric" | "corda" | "java25" | "java11";

export const programPins: Readonly<Record<PinnedProgram, ProgramPin>> = {
  // The last version with Clique.
  geth: { title: "geth", version: "1.13.15", pinnedOn: "2026-11-22", isUnmaintained: true },
  besu: { title: "Besu", version: "26.11.1", pinnedOn: "2027-01-02" },
  // Fabric before 3.1.4 has a deadlock in BFT ordering, or a broken image.
  fabric: { title: "Fabric", version: "3.1.5", pinnedOn: "2026-12-22" },
  // R3's security support ended in January 2026.
  corda: { title: "Corda", version: "4.10", pinnedOn: "2026-12-25", isUnmaintained: true },
  java25: { title: "Java", version: "25.0.5.1", pinnedOn: "2027-01-02" },
  java11: { title: "Java", version: "11.0.28", pinnedOn: "2026-12-26" },
};

const runtimes: Readonly<Partial<Record<PinnedProgram, PinnedProgram>>> = { besu: "java25", corda: "java11" };

/** Java has security updates every quarter, and Besu more often. */
const maxAgeDays = 90;

/** A sentence for the program, and one for its Java, if that pin is unmaintained or old. */
export function listPinWarnings(program: PinnedProgram, now: Date): string[] {
  const runtime = runtimes[program];
  return [program, ...(runtime === undefined ? [] : [runtime])].flatMap((name) => {
    const { title, version, pinnedOn, isUnmaintained } = programPins[name];
    if (isUnmaintained) return [`${title} ${version} gets no security fixes any more.`];
    const ageDays = Math.floor((now.getTime() - Date.parse(pinnedOn)) / msPerDay);
    if (ageDays <= maxAgeDays) return [];
    return [
      `${title} ${version} is old: Attestry chose it on ${pinnedOn}, ${ageDays} days ago. It may lack security fixes. ` +
        "Use a newer Attestry, or choose a version as docs/reference/ledgers-reference.md#which-versions-a-new-network-gets says.",
    ];
  });
}
