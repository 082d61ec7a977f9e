/**
 * The files of an application that was just made in this tab. The notary accepts documents only once the application is
 * listed, so the files wait here until the applicant has approved it.
 */
const waiting = new Map<string, readonly File[]>();

export function holdFiles(register: string, application: number, files: readonly File[]): void {
  waiting.set(`${register}/${application}`, files);
}

export function heldFiles(register: string, application: number): readonly File[] {
  return waiting.get(`${register}/${application}`) ?? [];
}
