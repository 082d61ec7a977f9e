/** Email and webhooks to the staff. */

export { isDeliveryFailing } from "../access/notices/delivery-failing.ts";
export { type DeliveryRecord, hashReceivers, readDeliveryRecord } from "../access/notices/delivery-record.ts";
export { findMailProvider } from "../access/notices/mail/mail-providers.ts";
export { mailRefusalOf } from "../access/notices/mail/mail-refusal.ts";
export {
  channelsOf,
  createNoticeSender,
  type NoticeMessage,
  type PublicMailMessage,
} from "../access/notices/notice-channels.ts";
export {
  isMailAddress,
  isPublicMailAddress,
  type NoticeChannel,
  type NoticeConfig,
  noticeFileSchema,
  readNoticeConfig,
  readNoticeSettings,
} from "../access/notices/notice-config.ts";
export type { OutboxDelays } from "../access/notices/notice-outbox.ts";
export { loadNotices, type Notice, type Notices, type PublicMail } from "../access/notices/notices.ts";
