/** The port to what a notary keeps of news, and of those who want to be told. */
/** What has become of an application. */
export interface NewsItem {
  /** Counts up. */
  readonly id: number;
  readonly register: string;
  readonly record: string;
  readonly application: number;
  /** `waiting`: it was lodged, and somebody concerned has signed it. */
  readonly state: "waiting" | "registered" | "refused";
  /** Why it was refused. */
  readonly reason: string;
  /** Seconds of Unix time. */
  readonly time: number;
}

/** Somebody who wants to be told, at an address of theirs. */
export interface Follow {
  readonly id: string;
  readonly url: string;
  readonly time: number;
}

/** News that somebody has not been told yet. */
export interface Delivery {
  readonly id: number;
  readonly follow: string;
  readonly news: number;
  readonly attempts: number;
  /** Seconds of Unix time. */
  readonly due: number;
}

/** News are kept with the applications that they are about: whoever writes an application's state needs to do nothing for it. */
export interface NewsStore {
  /** The newest first: of a record, or of the whole register. */
  listNews(
    register: string,
    which: {
      readonly record?: string | undefined;
      readonly after?: number | undefined;
      readonly before?: number | undefined;
    },
    limit: number,
  ): Promise<NewsItem[]>;
  readNews(id: number): Promise<NewsItem | undefined>;
  /** @param record left out, the whole register */
  addFollow(follow: Follow, register: string, record?: string): Promise<void>;
  /** Who follows the one title follows those that come out of it. */
  passOnFollows(register: string, from: readonly string[], to: readonly string[]): Promise<void>;
  readFollow(id: string): Promise<Follow | undefined>;
  /** The ids of all. */
  listFollows(): Promise<string[]>;
  countFollows(): Promise<number>;
  /** With all that was still to be told. */
  removeFollow(id: string): Promise<void>;
  /** The earliest of each who follows, if its time has come. */
  listDue(now: number, limit: number): Promise<Delivery[]>;
  /** When the next one's time comes: seconds of Unix time. */
  nextDue(): Promise<number | undefined>;
  /** Nobody else tries until then. Gives false when somebody else does already. */
  take(delivery: Delivery, until: number): Promise<boolean>;
  delay(delivery: number, until: number): Promise<void>;
  delivered(delivery: number): Promise<void>;
}
