/** How mail is sent. Secrets are named by their files and read for each mail, so they can be replaced at any time. */

export interface MailConfig {
  readonly host: string;
  readonly port: number;
  /** `implicit`: from the first byte (RFC 8314). `starttls`: RFC 3207, which the server must offer. */
  readonly tls: "implicit" | "starttls" | "none";
  readonly from: string;
  /** The mail addresses of the people on duty. */
  readonly to: readonly string[];
  /** Whether people may ask for the registers' alerts by mail. */
  readonly sendsAlerts?: boolean;
  readonly login?: PasswordLogin | OauthLogin;
  /** The certificate authorities (PEM) to trust for the mail server, in place of the default ones. */
  readonly caFile?: string;
  readonly limits: MailLimits;
}

export interface PasswordLogin {
  readonly kind: "password";
  readonly user: string;
  readonly secretFile: string;
}

/** OAuth's client credentials (RFC 6749, 4.4). */
export interface OauthLogin {
  readonly kind: "oauth";
  /** The mailbox. */
  readonly user: string;
  readonly secretFile: string;
  /** When the secret ends, in Unix seconds, if the operator has said so. */
  readonly secretExpiresAt?: number;
  readonly clientId: string;
  readonly tokenUrl: URL;
  readonly scope: string;
}

/** How many mails the server takes. Infinite where no limit is known. */
export interface MailLimits {
  readonly perMinute: number;
  readonly perDay: number;
}
