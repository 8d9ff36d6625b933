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

/** The schemas for the stops of a scene and for the triggers of stops and actions. */

export const MAX_STEP = 1_000_000_000;

/** Selects the first (or nth) event of a type, optionally at a given server and with given field values. */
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
/** Exactly one must be set: `at` (before the steps at that time), `afterStep`, or `when` (right after an event). */
export const triggerFields = {
  at: optionalSchema(millisecondsSchema()),
  afterStep: optionalSchema(integerSchema(0, MAX_STEP)),
  when: optionalSchema(when),
};

const language = patternSchema(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8})?$/, 'a language such as "en"');
/** A text keyed by language code. English is required. */
const translated = v.pipe(
  recordSchema(language, textSchema(2_000)),
  v.custom<{ en: string; [language: string]: string }>(
    (value) => typeof value === 'object' && value !== null && 'en' in value,
    'the English text "en" is missing',
  ),
);
export const brokenRuleSchema = enumSchema(...BROKEN_RULES_IN_CANONICAL_ORDER);

/** A query about the run. Its syntax is checked later, by code that knows the query language. */
const querySchema = textSchema(400);
/**
 * A choice that makes a claim about the run, and is correct if the claim holds when the answer is revealed. `mistake`
 * is the broken rule under which it would hold. `reply` is the feedback for choosing it wrongly.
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
/** Feedback for specific wrong answers. */
function replies<S extends v.GenericSchema>(answer: S) {
  return optionalSchema(listSchema(20, objectSchema({ to: answer, says: translated })));
}
/**
 * A question answered by tapping the picture: a log index, or the servers for which a condition holds. Both are given
 * as queries.
 */
const tap = eitherSchema(
  (input) => typeof input === 'object' && input !== null && 'servers' in input,
  objectSchema({ servers: querySchema, replies: replies(listSchema(9, serverRefSchema)) }),
  objectSchema({ index: querySchema, replies: replies(integerSchema(0, MAX_STEP)) }),
);
/** What to highlight: a host or message by name (`S3`, `S1>S2#5`), or a log entry. */
const light = eitherSchema(
  (input) => typeof input === 'string',
  textSchema(32),
  objectSchema({ index: integerSchema(1, MAX_STEP), term: integerSchema(0, MAX_STEP) }),
);
/**
 * A stop of a scene. The correct answer is computed from the run, at `reveal` or else at the stop itself. `answer`, the
 * zero-based index of the correct choice, is for questions that the run does not decide.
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
  /** Speaker notes, shown only in the presenter's window. */
  notes: optionalSchema(translated),
});
