import * as v from 'valibot';
import { canonicalJson, type Json } from '#base/canonical.ts';
import { isClient } from '#engine/simulation/types.ts';
import { canonicalScenario } from '../format.ts';
import {
  booleanSchema,
  eitherSchema,
  enumSchema,
  integerSchema,
  listSchema,
  objectSchema,
  plainObjectSchema,
  taggedUnionSchema,
  textSchema,
} from '../schema/schema-builders.ts';
import type { Scenario } from '../types.ts';
import { type ParsedScenario, validateScenario } from '../validate.ts';
import { MAX_OFFSET_US, MAX_STEP } from './scene-link.ts';

/** What a link says about the screen, beyond the run and the moment (docs/reference/links.md). */

const count = integerSchema(0, MAX_STEP);
const entry = { index: count, term: count };
const message = { ref: objectSchema({ from: count, to: count, ordinal: count, copy: count }) };
const MAX_PATCHED_ACTIONS = 100_000;
const MAX_WRITTEN_LENGTH = 1_000_000;
export const MAX_BRANCH_NAME_LENGTH = 200;

const scenarioPatchSchema = objectSchema({
  /** The members that differ from the first run's scenario. Null removes one. */
  members: plainObjectSchema,
  /** Each is an action, the index of one of the first run's, or such an index with a new time. */
  actions: v.exactOptional(
    listSchema(
      MAX_PATCHED_ACTIONS,
      eitherSchema(Array.isArray, v.tuple([count, v.number()]), v.union([count, plainObjectSchema])),
    ),
  ),
});

export const linkScreenSchema = objectSchema({
  panes: v.exactOptional(
    objectSchema({
      isOpen: booleanSchema,
      tabs: listSchema(32, textSchema(64)),
      /** Only older links have it. */
      maximised: v.exactOptional(v.nullable(textSchema(32))),
    }),
  ),
  /** The columns of the server table that are switched on or off. Unknown names have no effect. */
  columns: v.exactOptional(v.record(textSchema(32), booleanSchema)),
  /** The script editor is open at this line. */
  scriptLine: v.exactOptional(count),
  /** The number of stops that share the link's moment and come before its own. */
  tie: v.exactOptional(count),
  selection: v.exactOptional(
    taggedUnionSchema(
      'kind',
      {},
      {
        server: { id: count },
        client: { id: count },
        link: { from: count, to: count },
        message,
        entry,
        event: { step: count, i: count },
      },
    ),
  ),
  whyNot: v.exactOptional(
    taggedUnionSchema(
      'kind',
      {},
      {
        commit: entry,
        lose: entry,
        winners: {},
        lead: { server: count },
        anyLeader: {},
        stand: { server: count },
        vote: { voter: count, candidate: count },
        store: { server: count, ...entry },
        apply: { server: count, ...entry },
        answer: { client: count, request: count },
      },
    ),
  ),
  /** The second run of a comparison. The link's own run is the first. */
  beside: v.exactOptional(
    objectSchema({
      patch: scenarioPatchSchema,
      names: v.tuple([textSchema(MAX_BRANCH_NAME_LENGTH), textSchema(MAX_BRANCH_NAME_LENGTH)]),
      step: count,
      /** The `stateHash` after that step. */
      fingerprint: textSchema(16),
      isCurrent: booleanSchema,
    }),
  ),
});

const cursorSchema = objectSchema({ step: count, atUs: integerSchema(0, MAX_OFFSET_US), tie: v.exactOptional(count) });

/** A further run of a link: a scene of the library, or its differences from the link's own run. */
const otherRun = {
  run: v.union([objectSchema({ scene: textSchema(64), variant: v.nullable(textSchema(64)) }), scenarioPatchSchema]),
  /** Where its sender has left it, and the `stateHash` there. */
  cursor: cursorSchema,
  fingerprint: textSchema(16),
};

/** The run that a what-if has left. The link's own run is the what-if. */
export const linkOriginalSchema = objectSchema({
  ...otherRun,
  /** The last step that both runs share. */
  forkStep: count,
  /** If the reply has turned the run into a script: the text before the sender's edits. */
  writtenAs: v.exactOptional(textSchema(MAX_WRITTEN_LENGTH)),
});

const MAX_QUERIES = 1_000;
const querySource = textSchema(10_000);
const server = v.pipe(
  integerSchema(1, MAX_STEP),
  v.check((address) => !isClient(address)),
);
const serverList = v.pipe(listSchema(100, server), v.readonly());
const breakpointOptions = { isOn: booleanSchema, fromHit: integerSchema(1, MAX_STEP) };

/** What the sender was looking for in the debugger. */
export const linkDebugSchema = objectSchema({
  follow: serverList,
  breakpoints: listSchema(
    MAX_QUERIES,
    v.union([
      objectSchema({ source: querySource, ...breakpointOptions }),
      objectSchema({ line: objectSchema({ id: textSchema(200), servers: serverList }), ...breakpointOptions }),
    ]),
  ),
  watches: listSchema(MAX_QUERIES, querySource),
});

export const MAX_NOTES = 30;
export const MAX_NOTE_LENGTH = 500;

export const MAX_TITLE_LENGTH = 120;

/** The columns of the server table whose values a note can point at. */
export const NOTE_COLUMNS = ['term', 'votedFor', 'commitIndex', 'lastApplied', 'nextIndex', 'matchIndex'] as const;

const noteMarkSchema = taggedUnionSchema(
  'kind',
  {},
  { server: { id: count }, message, entry, value: { server: count, column: enumSchema(...NOTE_COLUMNS) } },
);

/** How the sender's page named and displayed the moment. */
export const linkMomentSchema = objectSchema({
  title: v.exactOptional(textSchema(MAX_TITLE_LENGTH)),
  /** The last event of the sender's timeline, if that lies beyond the moment. */
  lastStep: v.exactOptional(count),
  /** The sender saw a script's run event by event, and not as a scene with a stop for each line. */
  hasNoStops: v.exactOptional(booleanSchema),
  /** The index of the note at which the reader opens. The link's position stays the sender's moment. */
  openingNote: v.exactOptional(integerSchema(0, MAX_NOTES - 1)),
});

/** What the senders have written, oldest first. The `stateHash` at a note's moment tells which runs have that moment. */
export const linkNotesSchema = listSchema(
  MAX_NOTES,
  objectSchema({
    text: textSchema(MAX_NOTE_LENGTH),
    cursor: cursorSchema,
    fingerprint: textSchema(16),
    mark: v.exactOptional(noteMarkSchema),
  }),
);

const branchPosition = {
  name: textSchema(MAX_BRANCH_NAME_LENGTH),
  /** The index of the earlier run that this one is a what-if of. */
  parent: v.exactOptional(count),
  forkStep: count,
};

/**
 * All runs of a link whose notes need further ones, oldest first. `own` stands for the link's own run, and `second` for
 * its original or the run beside it.
 */
export const linkRunsSchema = listSchema(
  MAX_NOTES + 2,
  v.union([
    objectSchema({ ...branchPosition, run: enumSchema('own', 'second') }),
    objectSchema({ ...branchPosition, ...otherRun }),
  ]),
);

/** Returns the notes in stored data, or null if it is no list of notes. */
export function parseNotes(stored: unknown): readonly LinkNote[] | null {
  const parsed = v.safeParse(linkNotesSchema, stored);
  return parsed.success ? parsed.output : null;
}

export type LinkNote = v.InferOutput<typeof linkNotesSchema>[number];
export type NoteMark = v.InferOutput<typeof noteMarkSchema>;
export type LinkMomentDetails = v.InferOutput<typeof linkMomentSchema>;
export type LinkDebug = v.InferOutput<typeof linkDebugSchema>;
export type LinkOriginal = v.InferOutput<typeof linkOriginalSchema>;
export type LinkOtherRun = Pick<LinkOriginal, keyof typeof otherRun>;
export type LinkRuns = Readonly<v.InferOutput<typeof linkRunsSchema>>;
export type LinkScreen = v.InferOutput<typeof linkScreenSchema>;
type ScenarioPatch = v.InferOutput<typeof scenarioPatchSchema>;
type Members = { readonly [name: string]: unknown };

const toKey = (value: unknown): string => canonicalJson((value ?? null) as Json);
const toUntimedKey = ({ at: _, afterStep: __, ...action }: Members): string => toKey(action);

/** Describes a scenario by its differences from another. */
export function createScenarioPatch(first: Scenario, second: Scenario): ScenarioPatch {
  const { actions: own = [], ...base } = canonicalScenario(first);
  const { actions = [], ...changed } = canonicalScenario(second);
  const names = Object.keys({ ...base, ...changed }) as (keyof typeof base)[];
  const differing = names.filter((name) => toKey(base[name]) !== toKey(changed[name]));
  const members = Object.fromEntries(differing.map((name) => [name, changed[name] ?? null]));
  if (toKey(own) === toKey(actions)) return { members };
  const same = new Map(own.map((action, index) => [toKey(action), index]));
  const moved = new Map(own.map((action, index) => [toUntimedKey(action), index]));
  return {
    members,
    actions: actions.map((action) => {
      const index = moved.get(toUntimedKey(action));
      return same.get(toKey(action)) ?? (index === undefined || action.at === undefined ? action : [index, action.at]);
    }),
  };
}

/** The inverse of `createScenarioPatch`. The result is validated like a file. */
export function applyScenarioPatch(first: Scenario, patch: ScenarioPatch): ParsedScenario {
  const base = canonicalScenario(first);
  const { actions: own = [] } = base;
  const actions = patch.actions?.map((item) => {
    if (typeof item === 'number') return own[item] ?? null;
    if (!Array.isArray(item)) return item;
    const { afterStep: _, ...action } = own[item[0]] ?? {};
    return { ...action, at: item[1] };
  });
  const members = Object.entries<unknown>({ ...base, ...patch.members, ...(actions && { actions }) });
  return validateScenario(Object.fromEntries(members.filter(([, value]) => value !== null)));
}

/** Returns whether the servers and clients that a link's question or selection names exist, in those roles. */
export function isAboutExistingHosts(
  item: NonNullable<LinkScreen['selection' | 'whyNot']>,
  hosts: readonly { readonly address: number }[],
): boolean {
  const has = (host: number): boolean => hosts.some(({ address }) => address === host);
  const hasServer = (host: number): boolean => has(host) && !isClient(host);

  switch (item.kind) {
    case 'server':
      return hasServer(item.id);
    case 'client':
      return has(item.id) && isClient(item.id);
    case 'answer':
      return has(item.client) && isClient(item.client);
    case 'link':
      return has(item.from) && has(item.to);
    case 'message':
      return has(item.ref.from) && has(item.ref.to);
    case 'vote':
      return hasServer(item.voter) && hasServer(item.candidate);
    default:
      return (!('server' in item) || hasServer(item.server)) && (!('index' in item) || item.index > 0);
  }
}
