/** The box on an extract whose steps followed a recovery of offices that no second party approved. */
import type { CertificateLanguage } from "./localization.ts";
import type { PaperNotice } from "./paper-heading.ts";

export interface RecoveryRemark {
  /** RFC 3339, as is the next member. */
  readonly recoveredAt: string;
  readonly acknowledgedAt: string | undefined;
  /** How many of the record's steps followed the recovery. */
  readonly stepCount: number;
}

const messages = {
  en: {
    heading: "Officers replaced without approval",
    text: (date: string, count: number) =>
      `On ${date}, the operator of this register's server replaced its officers, after public notice but without anybody's approval. ${count === 1 ? "One change" : `${count} changes`} to this record followed.`,
    acknowledged: (date: string) => `A second person acknowledged the replacement on ${date}.`,
    unacknowledged: "Nobody else has acknowledged the replacement. Ask the office before you rely on this record.",
  },
  es: {
    heading: "Cargos sustituidos sin aprobación",
    text: (date: string, count: number) =>
      `El ${date}, el operador del servidor de este registro sustituyó a los titulares de sus cargos, tras un aviso público pero sin la aprobación de nadie. Después hubo ${count === 1 ? "un cambio" : `${count} cambios`} en esta inscripción.`,
    acknowledged: (date: string) => `Una segunda persona confirmó la sustitución el ${date}.`,
    unacknowledged:
      "Nadie más ha confirmado la sustitución. Consulte a la oficina antes de confiar en esta inscripción.",
  },
};

export function recoveryNoticesOf(
  remarks: readonly RecoveryRemark[],
  language: CertificateLanguage,
  formatDate: (time: string) => string,
): PaperNotice[] {
  const { heading, text, acknowledged, unacknowledged } = messages[language];
  return remarks.map(({ recoveredAt, acknowledgedAt, stepCount }) => {
    const ending = acknowledgedAt === undefined ? unacknowledged : acknowledged(formatDate(acknowledgedAt));
    return { tone: "warn", heading, text: `${text(formatDate(recoveredAt), stepCount)} ${ending}` };
  });
}
