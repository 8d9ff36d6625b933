import * as v from 'valibot';
import { FACT_FIELDS } from '#engine/cluster/fact-fields.ts';
import {
  hostRefSchema,
  integerSchema,
  millisecondsSchema,
  optionalSchema,
  plainObjectSchema,
  scalarSchema,
  textSchema,
  withCanonicalForm,
} from './schema-builders.ts';

/** The members that place an action or a stop in a run. */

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
