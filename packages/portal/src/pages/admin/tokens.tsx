/**
 * Credentials of programs: API tokens and client certificates, with their roles. A token's secret is shown once, and
 * stored nowhere.
 */
import type { AccessToken } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Time } from "../../parts/time.tsx";
import { useReloadable } from "../../use-remote.ts";
import { CollapsibleForm, ConfirmButton, IsolatedName, SuccessNotice } from "./admin-components.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";
import { NewToken } from "./new-token.tsx";
import { SecretNotice } from "./secret-notice.tsx";

export function Tokens({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.tokens;
  const { value: tokens, problem, reloads, reload } = useReloadable(() => context.access.listTokens());
  const [secret, setSecret] = useState<{ readonly name: string; readonly token: string }>();
  const onCreated = ({ name, token }: AccessToken & { readonly token?: string }): void => {
    if (token !== undefined) setSecret({ name, token });
    reload();
  };
  const active = tokens?.filter((token) => !hasEnded(token)) ?? [];
  const ended = tokens?.filter(hasEnded) ?? [];
  return (
    <>
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      <SuccessNotice context={context} successCount={reloads} />
      {secret !== undefined && (
        <SecretNotice key={secret.token} words={words} {...secret} onClose={() => setSecret(undefined)} />
      )}
      <CollapsibleForm key={reloads} title={words.add}>
        <NewToken context={context} onDone={onCreated} />
      </CollapsibleForm>
      {tokens && active.length === 0 && <p>{words.none}</p>}
      <TokenList context={context} tokens={active} onChange={reload} />
      {ended.length > 0 && (
        <details class="ended">
          <summary>{words.ended(ended.length)}</summary>
          <TokenList context={context} tokens={ended} onChange={reload} />
        </details>
      )}
    </>
  );
}

function hasEnded({ revokedAt, expiresAt }: AccessToken): boolean {
  return revokedAt !== undefined || (expiresAt !== undefined && Date.parse(expiresAt) <= Date.now());
}

interface TokenListProps {
  readonly context: AdminContext;
  readonly tokens: readonly AccessToken[];
  onChange(): void;
}

function TokenList({ context, tokens, onChange }: TokenListProps): VNode {
  const words = context.words.tokens;
  return (
    <ul class="listed">
      {tokens.toReversed().map((token) => (
        <li key={token.id} class="listed__one">
          <div class="listed__words">
            <h3>
              <IsolatedName text={token.name} />
            </h3>
            <p>
              <RoleTags words={context.words} roles={token.roles} />
            </p>
            <TokenDetails words={words} token={token} />
            <TokenOwner words={context.words} token={token} />
          </div>
          {!hasEnded(token) && canTakeOver(token, context.session.name) && (
            <ConfirmButton
              words={context.words}
              {...words.takeOver}
              id={`take-over-${token.id}`}
              targetName={token.name}
              isDangerous={false}
              onConfirm={() => context.access.takeOverToken(token.id)}
              onDone={onChange}
            />
          )}
          {!hasEnded(token) && (
            <ConfirmButton
              words={context.words}
              id={`revoke-${token.id}`}
              label={words.revoke}
              targetName={token.name}
              title={words.revokeTitle}
              text={words.revokeText}
              onConfirm={() => context.access.revokeToken(token.id)}
              onDone={onChange}
            />
          )}
        </li>
      ))}
    </ul>
  );
}

export function RoleTags({ words, roles }: { readonly words: AdminWords; readonly roles: readonly string[] }): VNode {
  const roleLabels: Partial<Record<string, { readonly name: string }>> = { ...words.roles, device: words.deviceRole };
  return (
    <>
      {roles.map((role) => (
        <span key={role} class="usa-tag role">
          {roleLabels[role]?.name ?? role}
        </span>
      ))}
    </>
  );
}

/** A device that enrolled itself has no owner, and needs none. */
function canTakeOver({ owner, needsOwner, lostRoles }: AccessToken, viewerName: string | undefined): boolean {
  return needsOwner === true || lostRoles !== undefined || (owner !== undefined && owner !== viewerName);
}

function TokenOwner({ words, token }: { readonly words: AdminWords; readonly token: AccessToken }): VNode {
  const { madeBy, owner, needsOwner, lostRoles } = token;
  return (
    <>
      {madeBy !== undefined && (
        <p>
          {words.tokens.madeBy} <IsolatedName text={madeBy} />
          {owner !== undefined && owner !== madeBy && (
            <>
              , {words.tokens.takenOverBy} <IsolatedName text={owner} />
            </>
          )}
        </p>
      )}
      {needsOwner && (
        <p>
          <strong>{words.tokens.needsOwner}</strong>
        </p>
      )}
      {lostRoles !== undefined && (
        <p>
          <strong>{words.tokens.lostRoles}</strong> <RoleTags words={words} roles={lostRoles} />
        </p>
      )}
    </>
  );
}

function TokenDetails({ words, token }: { readonly words: AdminWords["tokens"]; readonly token: AccessToken }): VNode {
  const { kind, certificate, addedAt, expiresAt, lastUsedAt, revokedAt } = token;
  const expiry =
    expiresAt === undefined ? (
      words.neverExpires
    ) : (
      <>
        {hasEnded(token) ? words.expired : words.expiresOn} <Time at={expiresAt} />
      </>
    );
  return (
    <>
      <p>
        {words.kinds[kind]}
        {certificate !== undefined && (
          <>
            {" "}
            <IsolatedName text={certificate} />
          </>
        )}
        , {words.added} <Time at={addedAt} />
      </p>
      <p>
        {revokedAt !== undefined ? (
          <>
            {words.revoked} <Time at={revokedAt} />
          </>
        ) : (
          expiry
        )}
        ,{" "}
        {lastUsedAt === undefined ? (
          words.unused
        ) : (
          <>
            {words.lastUsed} <Time at={lastUsedAt} />
          </>
        )}
      </p>
    </>
  );
}
