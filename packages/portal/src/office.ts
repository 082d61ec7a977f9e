/** What this office does, and where. The notary writes it into the HTML document; a mirror has none of it. */
interface Office {
  readonly timeZone?: string;
  readonly registers?: readonly string[];
  /** Those of the registers to which somebody is appointed. */
  readonly staffed?: readonly string[];
}

const office: Office = JSON.parse(
  globalThis.document?.querySelector<HTMLMetaElement>("meta[name=office]")?.content ?? "{}",
);

/** The agency's time zone. Where it has named none, pages use the reader's. */
export const timeZone: string | undefined = office.timeZone;

/** The zone in which days and times are typed. */
export const typedZone: string = timeZone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Whether the office keeps that register, or any register. */
export function keeps(register?: string): boolean {
  return office.registers?.some((name) => name === (register ?? name)) ?? true;
}

/** Whether anybody can decide an application to that register. */
export function takesApplications(register: string): boolean {
  return office.staffed?.includes(register) ?? true;
}
