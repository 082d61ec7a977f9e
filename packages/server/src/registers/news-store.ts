/** The storage port for application events and their subscribers. */
/** An event: an application's change of state. */
export interface NewsItem {
  /** Increasing. */
  readonly id: number;
  readonly register: string;
  readonly record: string;
  readonly application: number;
  /** `waiting`: it was lodged, and one of its parties has signed it. */
  readonly state: "waiting" | "registered" | "refused";
  /** Why it was refused. */
  readonly reason: string;
  /** Seconds of Unix time. */
  readonly time: number;
}

/** A webhook subscription. */
export interface Follow {
  readonly id: string;
  readonly url: string;
  readonly time: number;
}

/** An event that has not been delivered to a subscriber yet. */
export interface Delivery {
  readonly id: number;
  readonly follow: string;
  readonly news: number;
  readonly attempts: number;
  /** Seconds of Unix time. */
  readonly due: number;
}

/** Events are stored automatically whenever an application's state is written. */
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
  /** @param record omitted: the whole register */
  addFollow(follow: Follow, register: string, record?: string): Promise<void>;
  /** Subscribes the followers of a title to its successors. */
  passOnFollows(register: string, from: readonly string[], to: readonly string[]): Promise<void>;
  readFollow(id: string): Promise<Follow | undefined>;
  /** The ids of all subscriptions. */
  listFollows(): Promise<string[]>;
  countFollows(): Promise<number>;
  /** Also removes its undelivered events. */
  removeFollow(id: string): Promise<void>;
  /** The oldest undelivered event of each subscriber, if it is due. */
  listDue(now: number, limit: number): Promise<Delivery[]>;
  /** When the next delivery is due: seconds of Unix time. */
  nextDue(): Promise<number | undefined>;
  /** Claims the delivery until that time. Returns false if it is already claimed. */
  take(delivery: Delivery, until: number): Promise<boolean>;
  delay(delivery: number, until: number): Promise<void>;
  delivered(delivery: number): Promise<void>;
}
