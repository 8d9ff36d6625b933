import type { World } from '../../../src/engine/cluster/types.ts';
import type { Violation } from '../../../src/engine/safety/invariants.ts';
import type { Server } from '../../../src/raft/server.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { listRaftServerStates, listRunningLeaders } from '../why-not/observed.ts';
import { listEntries } from './history.ts';
import { checkFacts, type FactCheck, type FactPattern } from './present-facts.ts';

/** Compares what a story row or a violation says with the states before and after its steps. */

/** What one step does to one server. */
interface Change {
  readonly was: Server;
  readonly is: Server;
  readonly wasUp: boolean;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  /** The vote responses that it sends, or holds back for its disk. */
  readonly grants: boolean;
  readonly grantsPreVote: boolean;
  /** The whole cluster after the step. */
  readonly world: World;
}

function listChanges(timeline: Timeline, steps: readonly number[]): Change[] {
  return steps.flatMap((step) => {
    const [before, after] = [timeline.worldAt(Math.max(0, step - 1)), timeline.worldAt(step)];
    const earlier = listRaftServerStates(before);
    const events = timeline.eventsOf(step);
    return listRaftServerStates(after).map((is, index) => ({
      was: earlier[index] ?? is,
      is,
      wasUp: before.hosts[index]?.up === true,
      isUp: after.hosts[index]?.up === true,
      isPaused: after.hosts[index]?.paused === true,
      grants: events.some(({ server, fact }) => server === is.id && fact.type === 'VoteDecided' && fact.granted),
      grantsPreVote: events.some(
        ({ server, fact }) => server === is.id && fact.type === 'PreVoteDecided' && fact.granted,
      ),
      world: after,
    }));
  });
}

type Changes = readonly Change[];

const each = (changes: Changes, ids: readonly number[], does: (change: Change) => boolean): boolean =>
  ids.every((id) => changes.some((change) => change.is.id === id && does(change)));

const wins = (term?: number) => (change: Change) =>
  change.was.role !== 'leader' && change.is.role === 'leader' && change.is.currentTerm === term;

function countCopies({ is }: Change, index: number): number {
  if (is.role !== 'leader') return 0;
  return is.configuration.voters.filter((id) => (id === is.id ? is.durableIndex : (is.matchIndex[id] ?? 0)) >= index)
    .length;
}

function isCut({ hosts, links }: World, from: number, to: number): boolean {
  const [a = 0, b = 0] = [from, to].map((address) => hosts.findIndex((host) => host.address === address));
  return links[a * hosts.length + b]?.cut === true;
}

/** Whether, after one of the steps, the connections from each of `ids` to each of `others` are cut, or are whole. */
const areLinks = (changes: Changes, ids: readonly number[], others: readonly number[], cut: boolean): boolean =>
  changes.some(({ world }) =>
    ids.every((id) => others.every((other) => other === id || isCut(world, id, other) === cut)),
  );

/** Whether a leader knows of this many copies of an entry that it had not committed. */
const knowsCopies = (stored?: number) => (change: Change) =>
  listEntries(change.is).some(({ index }) => index > change.was.commitIndex && countCopies(change, index) === stored);

const ROW_FACTS: readonly FactPattern<Changes>[] = [
  ['@ crash(?:es)?\\.', (changes, ids) => each(changes, ids, ({ wasUp, isUp }) => wasUp && !isUp)],
  ['@ restarts?\\.', (changes, ids) => each(changes, ids, ({ wasUp, isUp }) => !wasUp && isUp)],
  ['@ (?:is|are) frozen\\.', (changes, ids) => each(changes, ids, ({ isPaused }) => isPaused)],
  ['lost: @ ha(?:s|ve) crashed', (changes, ids) => each(changes, ids, ({ isUp }) => !isUp)],
  [
    '@ is cut off from @\\.',
    (changes, ids, others) => areLinks(changes, ids, others, true) && areLinks(changes, others, ids, true),
  ],
  [
    '@ is cut off from all',
    (changes, ids) =>
      areLinks(
        changes,
        ids,
        changes.map(({ is }) => is.id),
        true,
      ),
  ],
  ['Messages from @ no longer reach @', (changes, ids, others) => areLinks(changes, ids, others, true)],
  [
    '@ is connected to @ again',
    (changes, ids, others) => areLinks(changes, ids, others, false) && areLinks(changes, others, ids, false),
  ],
  ['on @ does nothing: it is running', (changes, ids) => each(changes, ids, ({ wasUp }) => wasUp)],
  ['on @ does nothing: it has crashed', (changes, ids) => each(changes, ids, ({ wasUp }) => !wasUp)],
  ['does nothing: no server leads', (changes) => changes.some(({ world }) => listRunningLeaders(world).length === 0)],
  [
    '@ ignores? S\\d: (?:it|they) still',
    (changes, ids) => each(changes, ids, ({ was, grants }) => was.leaderId !== null && !grants),
  ],
  ['(S\\d) knows no leader', (changes, ids) => each(changes, ids, ({ is }) => is.leaderId === null)],
  [
    '(S\\d) asks for pre-votes for term #',
    (changes, ids, [term = 0]) =>
      each(changes, ids, ({ is }) => is.role !== 'follower' && is.currentTerm >= term - 1 && is.currentTerm <= term),
  ],
  ['@ would vote for S\\d', (changes, ids) => each(changes, ids, ({ grantsPreVote }) => grantsPreVote)],
  [
    'Split vote: nobody has # votes',
    (changes, [needed = 0]) =>
      changes.every(({ was, is }) =>
        is.role === 'leader' ? was.role === 'leader' : is.role !== 'candidate' || is.votesGranted.length < needed,
      ),
  ],
  ['(S\\d) knows of # copies', (changes, ids, [stored]) => each(changes, ids, knowsCopies(stored))],
  ['Raft would (?:not )?commit [^.]* with # of \\d+ copies', (changes, [stored]) => changes.some(knowsCopies(stored))],
  ['(S\\d) wins term #', (changes, ids, [term]) => each(changes, ids, wins(term))],
  [
    '(S\\d) starts an election for term #',
    (changes, ids, [term = 0]) =>
      each(changes, ids, ({ was, is }) => was.currentTerm < term && is.currentTerm === term && is.votedFor === is.id),
  ],
  [
    '(?:^|\\. )@ votes? for (S\\d)',
    (changes, ids, [candidate]) => each(changes, ids, ({ is, grants }) => grants && is.votedFor === candidate),
  ],
  ['(?:^|\\. )@ refuses? S\\d', (changes, ids) => each(changes, ids, ({ grants }) => !grants)],
  [
    '(S\\d) has # of the \\d+ votes',
    (changes, ids, [votes]) =>
      each(changes, ids, ({ is }) => is.role === 'candidate' && is.votesGranted.length === votes),
  ],
  [
    '@ (?:learns? of term \\d+ from S\\d and )?steps? down',
    (changes, ids) => each(changes, ids, ({ was, is }) => was.role !== 'follower' && is.role === 'follower'),
  ],
  [
    '@ follows? (S\\d) in term #',
    (changes, ids, [leader], [term]) =>
      each(changes, ids, ({ is }) => is.leaderId === leader && is.currentTerm === term),
  ],
  [
    '(S\\d) (?:commits |copies [^.]*, and commits)',
    (changes, ids) => each(changes, ids, ({ was, is }) => is.commitIndex > was.commitIndex),
  ],
  [
    '(S\\d) commits [^.]*: it counts copies on # of #',
    (changes, ids, [stored], [voters]) =>
      each(changes, ids, (change) => {
        const { was, is } = change;
        // After committing a configuration, the leader may have another one, or have stepped down and lost its counts.
        const isReconfigured = is.configuration !== was.configuration || is.role !== 'leader';
        const isCounted = countCopies(change, is.commitIndex) === stored && is.configuration.voters.length === voters;
        return is.commitIndex > was.commitIndex && (isCounted || isReconfigured);
      }),
  ],
  ['S\\d copies [^.]* to @[.,]', (changes, ids) => each(changes, ids, ({ was, is }) => is.log !== was.log)],
];

export function checkStoryRow(text: string, timeline: Timeline, steps: readonly number[]): FactCheck {
  return checkFacts(text, listChanges(timeline, steps), ROW_FACTS);
}

interface Verdict {
  /** The term of the entry that the violation is about, which its sentence may leave out. */
  readonly entryTerm: unknown;
  readonly changes: Changes;
  readonly hasLed: (id: number, term: number) => boolean;
}

/** Counts the voters whose disk has the entry, or a snapshot in its place. */
function countDisks({ is, world }: Change, index: number, term: unknown): number {
  const disks = world.hosts.flatMap(({ address, disk }) =>
    is.configuration.voters.includes(address) ? (disk ?? []) : [],
  );
  return disks.filter(({ log }) => index <= log.baseIndex || log.termAt(index) === term).length;
}

const VERDICT_FACTS: readonly FactPattern<Verdict>[] = [
  [
    'the committed index # on only # of # disks',
    // The voters are those of the leader that committed it, which the server that loses it may no longer know.
    ({ changes, entryTerm }, [index = 0], [disks], [voters]) =>
      changes.some(
        (change) => countDisks(change, index, entryTerm) === disks && change.is.configuration.voters.length === voters,
      ),
  ],
  [
    '(S\\d) commits index #, which is not on the disks of a majority',
    ({ changes }, ids, [index = 0]) =>
      each(
        changes,
        ids,
        (change) => 2 * countDisks(change, index, change.is.log.termAt(index)) <= change.is.configuration.voters.length,
      ),
  ],
  ['@ (?:both )?leads? term #', ({ hasLed }, ids, [term = 0]) => ids.every((id) => hasLed(id, term))],
  [
    '(S\\d)’s commitIndex goes back from # to #',
    ({ changes }, ids, [from], [to]) =>
      each(changes, ids, ({ was, is }) => was.commitIndex === from && is.commitIndex === to),
  ],
  ['commitIndex never decreases', ({ changes }) => changes.some(({ was, is }) => is.commitIndex < was.commitIndex)],
  ['commitIndex never goes past', ({ changes }) => changes.some(({ is }) => is.commitIndex > is.log.lastIndex)],
  [
    '(S\\d)’s commitIndex is #, but its log ends at index #',
    ({ changes }, ids, [index], [last]) =>
      each(changes, ids, ({ is }) => is.commitIndex === index && is.log.lastIndex === last),
  ],
  [
    '(S\\d) votes for (S\\d) in term #',
    ({ changes }, ids, [candidate], [term]) =>
      each(changes, ids, ({ is }) => is.votedFor === candidate && is.currentTerm === term),
  ],
  [
    '(S\\d) commits index # of the older term #',
    ({ changes }, ids, [index = 0], [term = 0]) =>
      each(
        changes,
        ids,
        ({ is }) => is.commitIndex === index && is.log.termAt(index) === term && term < is.currentTerm,
      ),
  ],
  [
    '(S\\d) loses the entry at index #',
    ({ changes }, ids, [index = 0]) =>
      each(changes, ids, ({ was, is }) => was.log.entryAt(index) !== is.log.entryAt(index)),
  ],
  [
    '(S\\d) leads term \\d+ without the votes of a majority',
    ({ changes }, ids) =>
      each(changes, ids, ({ is }) => {
        const { voters, old } = is.configuration;
        const votes = is.role === 'leader' ? is.votesGranted : [];
        return [voters, old ?? voters].some(
          (half) => 2 * half.filter((id) => votes.includes(id)).length <= half.length,
        );
      }),
  ],
];

/** Checks the words for a violation. A safety rule is about all leaders of a term, so a former one counts. */
export function checkVerdict(text: string, timeline: Timeline, { step, values }: Violation): FactCheck {
  const hasLed = (id: number, term: number): boolean =>
    timeline.laneChanges.some(
      (change) => change.step <= step && change.address === id && change.role === 'leader' && change.term === term,
    );
  return checkFacts(
    text,
    { changes: listChanges(timeline, [step]), hasLed, entryTerm: values['entryTerm'] },
    VERDICT_FACTS,
  );
}
