/** Names in many scripts, and an extract that has them. */
import type { RegisterRecord } from "@attestry/core/client";
import { parseProfile } from "@attestry/core/internal/register";
import type { ExtractOptions } from "../../notary/src/pdf/extract.ts";
import { loadTemplates } from "../../registers/src/store/state/templates.ts";

export const builtInNames: readonly string[] = [
  "Nguyễn Thị Hồng",
  "Ștefan Țurcanu",
  "Kaʻiulani Keʻala",
  "Ọlọ́run Adébáyọ̀",
  "Ɛkua Ŋɔli Łį́į́ʼ",
  "Γιώργος Νίκου",
  "Ирина Әлібекқызы",
];

/** Names that need the add-on `fonts`. */
export const furtherNames: readonly string[] = [
  "ليلى حداد",
  "עדי בן־דוד",
  "श्रीकृष्ण द्विवेदी",
  "রহিমা চৌধুরী",
  "ਗੁਰਪ੍ਰੀਤ ਸਿੰਘ",
  "કિરણ ત્રિવેદી",
  "ଲକ୍ଷ୍ମୀ ମିଶ୍ର",
  "கோபால் முருகன்",
  "శ్రీనివాస్ రెడ్డి",
  "ಕೃಷ್ಣಮೂರ್ತಿ",
  "ലക്ഷ്മി നായർ",
  "ශ්‍රියානි පෙරේරා",
  "สมศักดิ์ น้ำทิพย์",
  "ສົມພອນ ແກ້ວ",
  "សុខ ស្រីពៅ",
  "အောင်ကျော်",
  "བསྟན་འཛིན",
  "ኃይሌ ገብረ",
  "Արամ Սարգսյան",
  "ნინო ბერიძე",
  "މުހައްމަދު",
  "ᏎᏉᏯ ᐃᓄᒃ ⵎⴰⵙⵉⵏ",
  "王小明 陳美麗",
  "𠮷田 さくら",
  "김민준",
];

/** A PNG of one golden pixel, with an alpha channel. */
const seal = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR4nGN4uoDhGQAGXwJs3LtTUgAAAABJRU5ErkJggg==",
  "base64",
);

export function extractOf(names: readonly string[], more: Partial<RegisterRecord> = {}): ExtractOptions {
  const holders = names.map((name, at) => ({ name, party: `party ${at}`, share: `1/${names.length}` }));
  const lists = { holders, entries: [], parcels: [], fields: [], steps: [] };
  // An extract reads no other member of the record.
  const record = { register: "land", number: "4711", version: 1, state: "open", ...lists, ...more } as RegisterRecord;
  const agency = { name: "Kent County Register of Deeds & Births", seal: { type: "image/png", bytes: seal } };
  const base = "https://notary.example.gov";
  return {
    record,
    profile: parseProfile(loadTemplates().get(record.register)?.profile ?? ""),
    agency,
    base,
    title: "Land",
    force: "full",
    pending: [],
    origin: "example.gov/log",
    language: "en",
    now: 1_780_000_000,
  };
}
