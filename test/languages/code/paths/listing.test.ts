import { expect, it } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { checkListing } from '#languages/code/model/checks/check.ts';
import { listExpressions } from '#languages/code/model/language/syntax.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { traceEvent } from '#languages/code/model/paths/path.ts';
import { PROVIDED_FUNCTIONS, PROVIDED_VALUES } from '#languages/code/model/runtime/builtins.ts';
import { BUG_PATCHES, BUG_PLACES } from '#languages/code/model/source/bugs.ts';
import { READ_BUG_PATCHES } from '#languages/code/model/source/reads.ts';
import { EDITABLE_SWITCHES, LISTED_SWITCHES } from '#languages/code/model/source/switches.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { en } from '../../../english.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { listInputs } from './random-inputs.ts';

const ALL_SWITCHES = Object.fromEntries(LISTED_SWITCHES.map((name) => [name, true]));
// The checks are for edited code, and do not know the other names. agreement.slow.test.ts runs those lines.
const ALL_EDITABLE = Object.fromEntries(EDITABLE_SWITCHES.map((name) => [name, true]));
const ALL_IDS = [
  ...new Set([getListing({}), getListing(ALL_SWITCHES)].flatMap(({ lines }) => lines.map(({ id }) => id))),
];

it('keeps the IDs that stored breakpoints name', async () => {
  await expect(`${ALL_IDS.toSorted().join('\n')}\n`).toMatchFileSnapshot('line-ids.txt');
});

it('has a sentence for each function, and names no line that does not exist', () => {
  const { sentences, comments } = en.listing;
  const named = [...Object.keys(sentences), ...Object.keys(comments), ...Object.values(BUG_PLACES).flat()];
  expect(named.filter((id) => !ALL_IDS.includes(id))).toEqual([]);
  expect(getListing(ALL_SWITCHES).blocks.filter(({ id }) => !(id in sentences))).toEqual([]);
});

it.each(Object.keys({ ...BUG_PATCHES, ...READ_BUG_PATCHES }) as BrokenRuleName[])(
  'the patch of %s applies, and leaves each ID unique',
  (name) => {
    const { lines, unwrittenBugs } = getListing(ALL_SWITCHES, { broken: [name] });
    const ids = lines.filter(({ removedBy }) => removedBy === undefined).map(({ id }) => id);
    expect(unwrittenBugs).toEqual([]);
    expect(ids).toEqual([...new Set(ids)]);
  },
);

const VARIANTS = [
  ['basic Raft', getListing({})] as const,
  ...EDITABLE_SWITCHES.map((name) => [name, getListing({ [name]: true })] as const),
  ...(Object.keys(BUG_PATCHES) as BrokenRuleName[]).map(
    (name) => [name, getListing(ALL_EDITABLE, { broken: [name] })] as const,
  ),
];

it.each(VARIANTS)('the listing of %s declares every name that it uses', (_, listing) => {
  const statements = listing.lines.map(({ statement }) => statement);
  const declared = statements
    .flatMap((each) => (each.kind === 'declaration' ? (each.provided ?? []) : []))
    .map(({ name }) => name);

  const undeclared = statements.flatMap(listExpressions).filter((each) => {
    if (!('name' in each)) return false;
    if (each.kind === 'field')
      return !['entry', 'snapshot'].some((owner) => declared.includes(`${owner}.${each.name}`));
    const isProvided = PROVIDED_FUNCTIONS.has(each.name) || PROVIDED_VALUES.has(each.name) || each.name.includes('.');
    return isProvided && !declared.includes(each.name);
  });

  expect(undeclared).toEqual([]);
  expect(checkListing(listing, { errors: [], uncertainNames: new Set() }).errors).toEqual([]);
});

it('gives each reply as many values as its handler takes', () => {
  const replies = getListing({ conflictHint: true })
    .lines.filter(({ id }) => id.startsWith('append.'))
    .flatMap(({ statement }) => listExpressions(statement))
    .flatMap((each) => (each.kind === 'call' && each.name === 'reply' ? each.args.length : []));
  expect(replies).toEqual([4, 4, 4]);
});

it.each([
  ['election.persist', ['election.votes', 'election.answered', 'election.timer']],
  ['command.persist', ['command.client']],
])('sets what written() depends on before %s, in case a copy has a synchronous disk', (persist, needed) => {
  expect(ALL_IDS.slice(0, ALL_IDS.indexOf(persist))).toEqual(expect.arrayContaining(needed));
});

function listReasons(...lines: string[]) {
  const script = compileScript(['servers: A B C', 'A wins', ...lines].join('\n'));
  if (!script.ok) throw new Error('the script is invalid');
  const paths = listInputs(runTimeline(script.value.scenario, { steps: 200 })).map((handled) => traceEvent([handled]));
  return paths.flatMap((path) => ('reason' in path ? path.reason : []));
}

it('raises a nextIndex that was lowered by hand, as the engine does', () => {
  expect(listReasons('A commits k=1', 'A commits k=2', 'set A.nextIndex[C] = 2', 'A replicates to C')).toEqual([
    'byHand',
  ]);
});

it('has the lines for a snapshot that is only ordered', () => {
  expect(listReasons('A commits k=1 with B', 'A takes a snapshot', 'A sends its snapshot to C')).toEqual([]);
});

it('names the extension that an order lacks a path for', () => {
  expect(listReasons('A commits k=1', 'A removes C')[0]).toBe('membership');
});
