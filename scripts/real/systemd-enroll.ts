// A member of staff accepts an invitation with a passkey: `systemd-enroll SERVER LINK`.
import { acceptLink } from "../../packages/notary/test-kit/access/staff.ts";

const [url = "", link = ""] = process.argv.slice(2);
await acceptLink(url, link, "Ben");
