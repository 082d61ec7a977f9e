/** The languages, fonts and wording of PDFs. Does not load the PDF library. */

export { buildExtractLink, paperFactsOf, remainingQrBytes } from "../pdf/extract-code.ts";
export { type CertificateLanguage, formatIfDate, officeLanguage, type TimeStyle } from "../pdf/localization.ts";
export { laterInstrumentSections, onRecordNoticeOf } from "../pdf/on-record.ts";
export { paperMessages } from "../pdf/paper-messages.ts";
export { isPrintable } from "../pdf/printable-image.ts";
export { certificationOf } from "../pdf/profile-certification.ts";
export { reviewNoticeOf } from "../pdf/review-notice.ts";
export { standardCharacters } from "../pdf/type/typesetter.ts";
export { voidNoticesOf } from "../pdf/void-notice.ts";
