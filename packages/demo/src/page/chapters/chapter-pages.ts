/** The tour's chapters, in their order. */
import type { ChapterPage } from "../parts/tour-step.tsx";
import { deedPage } from "./deed-page.tsx";
import { guardPage } from "./guard-page.tsx";
import { insiderPage } from "./insider-page.tsx";
import { networkPage } from "./network-page.tsx";
import { offlinePage } from "./offline-page.tsx";
import { salePage } from "./sale-page.tsx";
import { videoPage } from "./video-page.tsx";

export const mainChapters: readonly [ChapterPage, ...ChapterPage[]] = [deedPage, insiderPage, videoPage];
export const moreChapters: readonly ChapterPage[] = [salePage, offlinePage, networkPage, guardPage];
