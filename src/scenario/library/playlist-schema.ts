import * as v from 'valibot';
import {
  booleanSchema,
  customSchema,
  eitherSchema,
  integerSchema,
  listSchema,
  objectSchema,
  patternSchema,
  plainObjectSchema,
  textSchema,
} from '../schema/schema-builders.ts';

/** The shape of a playlist's items in a file or a link. */

export const MAX_ITEM_MINUTES = 600;

/** The limits on a slide's input. A slide stops fitting the screen much earlier, which the editor reports. */
export const MAX_SLIDE_LENGTH = { title: 200, text: 10_000, notes: 10_000 };

export const MAX_TITLE_LENGTH = 200;
export const MAX_OUTCOME_LENGTH = 1000;
export const MAX_WHAT_IFS_PER_ITEM = 50;

const MAX_STOP_NUMBER = 10_000;
const MAX_STEP_NUMBER = 1_000_000;

const idSchema = patternSchema(/^[a-z0-9-]{1,40}$/, 'a name of small letters, digits and hyphens');

const MAX_ITEM_ID_LENGTH = 100;

/** A lecture's address. A longer one would not fit into a QR code. */
export const ADDRESS_PATTERN = /^https?:\/\/[!-~]{1,290}$/;

/** The members that name a lecture and its items. */
export const lectureNameSchema = objectSchema({
  id: v.exactOptional(idSchema),
  title: v.exactOptional(textSchema(MAX_TITLE_LENGTH)),
  address: v.exactOptional(patternSchema(ADDRESS_PATTERN, 'an address such as "https://example.org/raft.html"')),
  itemIds: v.exactOptional(v.record(v.string(), textSchema(MAX_ITEM_ID_LENGTH))),
});

const markSchema = v.exactOptional(customSchema<true>((input) => input === true, 'true', { const: true }));

const whatIfSchema = objectSchema({
  id: idSchema,
  stop: integerSchema(0, MAX_STOP_NUMBER),
  stopLost: markSchema,
  title: textSchema(MAX_TITLE_LENGTH),
  outcome: textSchema(MAX_OUTCOME_LENGTH),
  scenario: plainObjectSchema,
  startStep: integerSchema(0, MAX_STEP_NUMBER),
  endStep: integerSchema(0, MAX_STEP_NUMBER),
});

const whatIfsSchema = v.exactOptional(listSchema(MAX_WHAT_IFS_PER_ITEM, whatIfSchema));

const minutesSchema = integerSchema(1, MAX_ITEM_MINUTES);
const stopNumberSchema = v.exactOptional(integerSchema(1, MAX_STOP_NUMBER));

const isString = (input: unknown): boolean => typeof input === 'string';

function hasAnyMember(...names: readonly string[]): (input: unknown) => boolean {
  return (input) => typeof input === 'object' && input !== null && names.some((name) => name in input);
}

const ownSceneSchema = objectSchema({
  id: patternSchema(/^own-[a-z0-9-]{1,36}$/, 'a name such as "own-1"'),
  minutes: minutesSchema,
  scenario: plainObjectSchema,
});

const sceneSchema = eitherSchema(
  isString,
  customSchema<string>(isString, 'the name of a scene', { type: 'string' }),
  ownSceneSchema,
);

const sceneItemSchema = objectSchema({
  scene: sceneSchema,
  from: stopNumberSchema,
  to: stopNumberSchema,
  questions: v.exactOptional(booleanSchema),
  minutes: v.exactOptional(minutesSchema),
  whatIfs: whatIfsSchema,
});

const slideItemSchema = objectSchema({
  slide: objectSchema({
    title: v.exactOptional(textSchema(MAX_SLIDE_LENGTH.title)),
    text: v.exactOptional(textSchema(MAX_SLIDE_LENGTH.text)),
    markdown: v.exactOptional(textSchema(MAX_SLIDE_LENGTH.text)),
    picture: v.exactOptional(patternSchema(/^[0-9a-f]{16}$/, 'the hash of one of the file’s "pictures"')),
    notes: v.exactOptional(textSchema(MAX_SLIDE_LENGTH.notes)),
    pdf: v.exactOptional(
      objectSchema({
        file: textSchema(MAX_TITLE_LENGTH),
        title: textSchema(MAX_SLIDE_LENGTH.title),
        pageLost: markSchema,
      }),
    ),
  }),
  minutes: v.exactOptional(minutesSchema),
  whatIfs: whatIfsSchema,
});

/**
 * A slide or a scene. The members choose the shape, so that a misspelt one gets the message of the shape that was
 * meant.
 */
export const playlistItemSchema = eitherSchema(
  hasAnyMember('slide', 'title', 'text', 'markdown'),
  slideItemSchema,
  eitherSchema(hasAnyMember('scene', 'from', 'to', 'questions', 'whatIfs'), sceneItemSchema, sceneSchema),
);
