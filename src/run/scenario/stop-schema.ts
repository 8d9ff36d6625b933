import * as v from 'valibot';
import { FACT_FIELDS } from './facts.ts';
import { BROKEN_RULES_IN_CANONICAL_ORDER } from './published.ts';
import {
  eitherSchema,
  enumSchema,
  hostRefSchema,
  integerSchema,
  listSchema,
  millisecondsSchema,
  objectSchema,
  optionalSchema,
  patternSchema,
  plainObjectSchema,
  recordSchema,
  scalarSchema,
  serverRefSchema,
  textSchema,
  withCanonicalForm,
} from './schema-builders.ts';

/** The part of the scenario format that is about the stops of a scene, and when something happens. */

export const MAX_STEP = 1_000_000_000;

/** The first (or nth) event of a type, at a server, with these values. */
const event = v.pipe(
  plainObjectSchema,
  v.objectWithRest(
    { type: textSchema(40), server: v.exactOptional(hostRefSchema), nth: v.exactOptional(integerSchema(1, 1_000_000)) },
    scalarSchema,
    'the field "type" is missing',
  ),
);
const nth = { type: 'integer', minimum: 1 };
const when = withCanonicalForm(
  Object.assign(event, {
    json: { type: 'object', properties: { type: { enum: Object.keys(FACT_FIELDS) }, nth }, required: ['type'] },
  }),
  ({ type, server, nth, ...fields }) => ({
    type,
    ...(server !== undefined && { server }),
    ...(nth !== undefined && nth !== 1 && { nth }),
    ...Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1))),
  }),
);
/** Exactly one of the three: before the steps at a time, right after a step, right after an event. */
export const triggerFields = {
  at: optionalSchema(millisecondsSchema()),
  afterStep: optionalSchema(integerSchema(0, MAX_STEP)),
  when: optionalSchema(when),
};

const language = patternSchema(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8})?$/, 'a language such as "en"');
/** A text by language; English is always there. */
const translated = v.pipe(
  recordSchema(language, textSchema(2_000)),
  v.custom<{ en: string; [language: string]: string }>(
    (value) => typeof value === 'object' && value !== null && 'en' in value,
    'the English text "en" is missing',
  ),
);
export const brokenRuleSchema = enumSchema(...BROKEN_RULES_IN_CANONICAL_ORDER);

/** A question about the run; whether it can be read is asked where the language of questions is known. */
const querySchema = textSchema(400);
/**
 * A choice that is a claim about the run. It is right if it holds when the question is resolved. `mistake`: the broken
 * rule under which it would. `reply`: what is said to whoever chooses it and is wrong.
 */
const claim = objectSchema({
  says: translated,
  holds: querySchema,
  mistake: optionalSchema(brokenRuleSchema),
  reply: optionalSchema(translated),
});
const choice = eitherSchema(
  (input) => typeof input === 'object' && input !== null && ('says' in input || 'holds' in input),
  claim,
  translated,
);
/** What is said to certain wrong answers. */
function replies<S extends v.GenericSchema>(answer: S) {
  return optionalSchema(listSchema(20, objectSchema({ to: answer, says: translated })));
}
/** Answered on the picture: a log index, or the servers of which a condition holds. Both are questions about the run. */
const tap = eitherSchema(
  (input) => typeof input === 'object' && input !== null && 'servers' in input,
  objectSchema({ servers: querySchema, replies: replies(listSchema(9, serverRefSchema)) }),
  objectSchema({ index: querySchema, replies: replies(integerSchema(0, MAX_STEP)) }),
);
/** A name (`S3`, `S1>S2#5`) or an entry. */
const light = eitherSchema(
  (input) => typeof input === 'string',
  textSchema(32),
  objectSchema({ index: integerSchema(1, MAX_STEP), term: integerSchema(0, MAX_STEP) }),
);
/**
 * A stop of a scene. The right answer is computed from the run, at `reveal` or right here; `answer`, the place of the
 * right choice from 0, is for a question that no run decides.
 */
export const stopSchema = objectSchema({
  ...triggerFields,
  text: translated,
  focus: optionalSchema(
    objectSchema({
      light: optionalSchema(light),
      view: optionalSchema(enumSchema('cluster', 'logs', 'spacetime', 'inspector')),
    }),
  ),
  question: optionalSchema(translated),
  choices: optionalSchema(listSchema(9, choice, 2)),
  answer: optionalSchema(integerSchema(0, 8)),
  tap: optionalSchema(tap),
  reveal: optionalSchema(objectSchema(triggerFields)),
  because: optionalSchema(translated),
  /** For whoever presents: shown in the speaker's window only. */
  notes: optionalSchema(translated),
});
