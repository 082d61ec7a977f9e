/** Writing and editing the settings file. */

export { fileTag, parseSettingsDocument, readSettingsText } from "../settings/settings-document.ts";
export { formatSettings } from "../settings/settings-template.ts";
