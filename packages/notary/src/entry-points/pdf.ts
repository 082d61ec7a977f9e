/** Drawing and stamping PDFs. */

export { type CopyCertificate, certifyCopy } from "../pdf/pades/certified-copy.ts";
export { type Endorsement, recordingKey, stampEndorsement } from "../pdf/pades/endorsement.ts";
export { createPaper, type Paper, withTranslation } from "../pdf/paper.ts";
export type { PaperOfficer } from "../pdf/paper-certification.ts";
export type { PaperNotice } from "../pdf/paper-heading.ts";
export type { LabeledRow, PaperSection } from "../pdf/paper-sections.ts";
export type { Certifier } from "../pdf/record-certificate.ts";
export type { RecoveryRemark } from "../pdf/recovery-notice.ts";
