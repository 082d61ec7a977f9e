/** The tour's chapters, in their order. */
import type { ChapterPage } from "../parts/step.tsx";
import { deed } from "./deed.tsx";
import { guard } from "./guard.tsx";
import { insider } from "./insider.tsx";
import { network } from "./network.tsx";
import { offline } from "./offline.tsx";
import { sale } from "./sale.tsx";
import { video } from "./video.tsx";

export const chapters: readonly ChapterPage[] = [deed, sale, insider, guard, video, offline, network];
