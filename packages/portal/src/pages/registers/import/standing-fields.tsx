/** The columns that decide a record's standing. Each needs a column or an explicit "None". */

import { fieldOfPart, listStandingParts, type StandingPart, sealMeanings } from "@attestry/intake";
import { Fragment, type VNode } from "preact";
import { ChoiceField } from "../../../parts/field.tsx";
import { formatTerm } from "../terms.ts";
import { askUserSource, type MappingFile, type MappingGroupProps, type MappingPart } from "./mapping-file.ts";
import { type MappingSource, SourceField } from "./source-field.tsx";

type PartProps = MappingGroupProps & { readonly part: StandingPart };
type ReadProps = Pick<MappingGroupProps, "words" | "readResult">;

const noSource = { text: "" };
/** The member of the mapping that says what the texts of a part's column mean. */
const meaningMembers = { state: "states", seal: "seals", rank: "ranks" } as const;

function labelOfPart({ words, readResult }: ReadProps, part: StandingPart): string {
  const field = fieldOfPart(part, readResult.standing);
  return field === undefined ? words.parts[part as keyof typeof words.parts] : formatTerm(words.terms.fields, field);
}

export function StandingFields(props: MappingGroupProps): VNode {
  const { words, readResult, mapping } = props;
  return (
    <>
      <h3>{words.standing}</h3>
      <div class="import__fields">
        {listStandingParts(mapping, readResult.hasHolders, readResult.standing).map((part) => (
          <Fragment key={part}>
            <PartField {...props} part={part} />
            <MeaningFields {...props} part={part} />
          </Fragment>
        ))}
      </div>
    </>
  );
}

function PartField(props: PartProps): VNode {
  const { words, readResult, mapping, part, onChange } = props;
  const field = fieldOfPart(part, readResult.standing);
  const source = field === undefined ? mapping[part as MappingPart] : mapping.fields?.[field];

  // The texts of another column have other meanings.
  const toChange = (next: MappingSource): MappingFile => ({
    ...(field === undefined ? { [part]: next } : { fields: { [field]: next } }),
    ...(part in meaningMembers && { [meaningMembers[part as "state"]]: undefined }),
    ...(part === "state" && { inForce: undefined }),
  });
  return (
    <SourceField
      id={field === undefined ? `column-${part}` : `column-field-${field}`}
      words={words}
      label={labelOfPart(props, part)}
      columns={readResult.columns}
      source={JSON.stringify(source) === JSON.stringify(askUserSource) ? undefined : (source ?? noSource)}
      noneLabel={words.notChosen}
      fixedSources={[[noSource, part === "rank" ? words.byRowOrder : words.noColumn]]}
      mayJoin={part === "parcel"}
      onChange={(next) => onChange(toChange(next ?? askUserSource), next)}
    />
  );
}

/** The answers that were given about the texts of a part's column, so that they can be changed. */
function MeaningFields({ words, readResult, mapping, part, onChange }: PartProps): VNode | null {
  if (part === "end" || part === "parcel") return null;

  const member = meaningMembers[part];
  const meanings = { state: readResult.standing.meanings, seal: sealMeanings, rank: ["1", "2", "3", "4"] }[part];
  return (
    <>
      {Object.entries(mapping[member] ?? {}).map(([text, meaning], index) => (
        <ChoiceField
          key={text}
          id={`${part}-meaning-${index}`}
          label={words.questionTexts[part](text)}
          options={meanings.map((name) => [name, words.answerTexts[part]([name])] as const)}
          value={meaning}
          onChange={(next) => onChange({ [member]: { ...mapping[member], [text]: next } })}
        />
      ))}
    </>
  );
}

export function OpenChoicesNotice(props: ReadProps): VNode {
  const { parts, columns } = props.readResult.open;
  const { openChoices } = props.words;
  return (
    <>
      <h2>{openChoices.heading}</h2>
      {parts.length > 0 && <p>{openChoices.parts(parts.map((part) => labelOfPart(props, part)).join(", "))}</p>}
      {columns.length > 0 && <p>{openChoices.columns(columns.join(", "))}</p>}
    </>
  );
}
