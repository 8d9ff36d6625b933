import * as v from 'valibot';
import {
  booleanSchema,
  customSchema,
  eitherSchema,
  integerSchema,
  objectSchema,
  patternSchema,
  plainObjectSchema,
  textSchema,
} from '../schema/schema-builders.ts';

/** The shape of a playlist's items in a file or a link. */

export const MAX_ITEM_MINUTES = 600;

/** These bound the input. A slide stops fitting the screen much earlier, which the editor reports. */
export const MAX_SLIDE_LENGTH = { title: 200, text: 10_000 };

const MAX_STOP_NUMBER = 10_000;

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
});

const slideItemSchema = objectSchema({
  slide: objectSchema({
    title: v.exactOptional(textSchema(MAX_SLIDE_LENGTH.title)),
    text: v.exactOptional(textSchema(MAX_SLIDE_LENGTH.text)),
  }),
  minutes: v.exactOptional(minutesSchema),
});

/** The members choose the shape, so that a misspelt one gets the message of the shape that was meant. */
export const playlistItemSchema = eitherSchema(
  hasAnyMember('slide', 'title', 'text'),
  slideItemSchema,
  eitherSchema(hasAnyMember('scene', 'from', 'to', 'questions'), sceneItemSchema, sceneSchema),
);
