/** The model: who holds which credential, what they may be shown, and the acts that change this. */
import type { HiddenArea, NewInstrument } from "@attestry/core/client";
import type { Answer, Schema } from "../../../../registers/test-kit/probes.ts";
import type { Person as KeyFile } from "../../../../registers/test-kit/register.ts";
import type { Dice } from "../dice.ts";
import type { Agency } from "./agency.ts";

/** Values for the parameters of routes, by their names. */
export type Parameters = Readonly<Record<string, readonly string[]>>;

/** Whoever sends requests. */
export interface Caller {
  readonly name: string;
  /** False once it is withdrawn. From then on, it may have only what a stranger may. */
  isValid(): boolean;
  /** What it has while it is valid, such as "registrar" or "custodian:CASE". */
  roles?(): readonly string[];
  headers?(): Promise<Record<string, string>>;
  /** What it can put into a request, and a stranger cannot. */
  readonly knows?: Parameters;
}

export interface Credential extends Caller {
  readonly kind: "session" | "passkey" | "office" | "token" | "invitation" | "device code" | "link" | "key";
  readonly client: Client;
  /** What it is for, by name. Each must succeed while it is valid, and be refused afterwards. */
  readonly uses: Readonly<Record<string, () => Promise<unknown>>>;
  /** Uses that would use it up, which are tried only once it is withdrawn. */
  readonly lastUses?: Readonly<Record<string, () => Promise<unknown>>>;
}

/** Something that not everybody may see. It contains a planted word. */
export interface Secret {
  readonly kind: "name" | "image" | "license" | "exhibit" | "case";
  readonly name: string;
  readonly word: string;
  /** What leads to it. */
  parameters(): Parameters;
  mayShow(caller: Caller): boolean;
  /** Whether `read` must give it to that caller. */
  mustShow(caller: Caller): boolean;
  /** Asks for it in the ordinary way, and tells whether it was shown. */
  read(client: Client): Promise<boolean>;
}

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: string | Buffer | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  /** Keeps the cookies as they are, whatever the answer says. */
  readonly ignoresCookies?: boolean;
}

export interface SearchedAnswer extends Answer {
  /** The planted words in its headers and body, without those that the request had. */
  readonly words: ReadonlySet<string>;
}

/** Also the options for the library's clients. It keeps cookies, as a browser does. */
export interface Client {
  readonly url: string;
  readonly fetch: typeof fetch;
  readonly caller: Caller;
  hasCookies(): boolean;
  send(request: Request): Promise<SearchedAnswer>;
  get(path: string): Promise<SearchedAnswer>;
  post(path: string, body?: object, headers?: Readonly<Record<string, string>>): Promise<SearchedAnswer>;
}

export interface Route {
  /** "POST /v1/staff/{id}/leave" */
  readonly name: string;
  readonly method: string;
  readonly template: string;
  /** Matches its paths, with any query. */
  readonly pattern: RegExp;
  /** The roles of which a caller needs one; undefined if it is open to callers without a role. */
  readonly roles: readonly string[] | undefined;
  readonly parameters: readonly { readonly name: string; readonly in: string; readonly schema: Schema }[];
  readonly body: Schema | undefined;
  readonly producesPdf: boolean;
}

export interface Person {
  readonly name: string;
  readonly id: string;
  roles: readonly string[];
  /** Undefined before they accept an invitation, and after a reset or their leaving. */
  key: KeyFile | undefined;
  hasLeft: boolean;
}

export interface Session extends Credential {
  readonly person: Person;
  readonly key: KeyFile;
  hasEnded: boolean;
}

export interface Invitation extends Credential {
  readonly person: Person;
  readonly secret: string;
  isOpen: boolean;
}

/** Who gives something out: a session, a token, or whoever has the data folder's token. */
export interface Maker {
  readonly client: Client;
  readonly person?: Person;
  readonly key?: KeyFile;
}

export interface Token extends Credential {
  readonly id: string;
  /** Who has seen its secret; undefined for a device's. */
  readonly maker: Maker | undefined;
  isRevoked: boolean;
  /** Whether an administrator took it over, so that it outlasts the person or token that made it. */
  isTakenOver: boolean;
}

export interface DeviceCode extends Credential {
  isOpen: boolean;
}

export interface Exhibit extends Secret {
  readonly id: string;
  readonly cases: Set<string>;
  /** The ids of the packages that have it. */
  readonly packages: string[];
  isErased: boolean;
}

export interface Disclosure extends Credential {
  readonly id: string;
  readonly exhibit: Exhibit;
  readonly caseNumber: string;
  readonly sender: Person | undefined;
  isWithdrawn: boolean;
}

/** A line of the paper, with a word that may become secret. */
export interface Line {
  readonly word: string;
  readonly area: HiddenArea;
  /** Its name in the index; undefined if it has none. */
  readonly name: string | undefined;
  isHidden: boolean;
}

export interface Instrument {
  readonly number: string;
  readonly request: NewInstrument;
  /** A title that stays public, a Social Security number, and two names. */
  readonly lines: readonly [Line, Line, Line, Line];
  readonly secrets: Secret[];
  /** What the clerk has blacked out. */
  areas: readonly HiddenArea[];
  /** Whether a name was protected since the image was last released. */
  isWithheld: boolean;
}

export interface World {
  readonly dice: Dice;
  readonly agency: Agency;
  readonly routes: readonly Route[];
  /** What has happened so far, a line for each step. */
  readonly trace: string[];
  /** The first step at which each violation was seen. The run goes on, so that it lists them all. */
  readonly violations: Map<string, number>;
  /** Pairs of a withdrawal, or a kind of copy, and the kind of credential or secret that was then tried. */
  readonly reached: Set<string>;
  /** The routes that have answered a stranger, with the kind of secret that the path named. */
  readonly openRoutes: Set<string>;
  /** The kinds of loser that have asked every route, and the routes whose unrelated paper has been searched. */
  readonly swept: Set<string>;
  /** Whether the notary is a restored copy that is not wholly confirmed, and so may refuse what is valid. */
  isClosed: boolean;
  /** The officer of the register of licenses. */
  readonly officer: KeyFile;
  readonly credentials: Credential[];
  readonly secrets: Secret[];
  readonly people: Person[];
  readonly sessions: Session[];
  readonly invitations: Invitation[];
  readonly tokens: Token[];
  readonly deviceCodes: DeviceCode[];
  readonly exhibits: Exhibit[];
  readonly disclosures: Disclosure[];
  readonly instruments: Instrument[];
  /** The numbers of the two cases. */
  readonly cases: readonly [string, string];
  /** Whoever has the data folder's token. */
  readonly local: Client;
  readonly stranger: Client;
}

/** An act that gives something out, or back. */
export type Grant = (world: World) => Promise<void>;

/** One kind of withdrawal. */
export interface Withdrawal<Target = unknown> {
  /** What the target that it creates must be seen to lose, in every run. */
  readonly ends: readonly (Credential["kind"] | Secret["kind"])[];
  /** What it can be done to now. */
  listTargets(world: World): readonly Target[];
  /** Makes a target that has all that can be lost by it. */
  createTarget(world: World): Promise<Target>;
  /** Withdraws, and changes the model. It is repeated on a restored copy, so a second call changes the model no more. */
  run(world: World, target: Target): Promise<void>;
}

export function report({ violations, trace }: World, message: string): void {
  if (!violations.has(message)) violations.set(message, trace.length);
}

/** Adds a line to the trace. */
export function note({ trace }: World, line: string): void {
  trace.push(line);
}

export function rolesOf(caller: Caller): readonly string[] {
  return caller.isValid() ? (caller.roles?.() ?? []) : [];
}

export function hasRole(caller: Caller, ...roles: readonly string[]): boolean {
  return rolesOf(caller).some((role) => roles.includes(role));
}

/** A name that no credential has yet, such as "token 12". */
export function nextName({ credentials }: World, kind: string): string {
  return `${kind} ${credentials.length + 1}`;
}
