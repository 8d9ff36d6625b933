import type { Violation } from '../../../src/engine/safety/invariants.ts';
import type { Server } from '../../../src/raft/server.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { listRaftServerStates } from '../why-not/observed.ts';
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

const ROW_FACTS: readonly FactPattern<Changes>[] = [
  ['@ crash(?:es)?\\.', (changes, ids) => each(changes, ids, ({ wasUp, isUp }) => wasUp && !isUp)],
  ['@ restarts?\\.', (changes, ids) => each(changes, ids, ({ wasUp, isUp }) => !wasUp && isUp)],
  ['@ (?:is|are) frozen\\.', (changes, ids) => each(changes, ids, ({ isPaused }) => isPaused)],
  ['lost: @ ha(?:s|ve) crashed', (changes, ids) => each(changes, ids, ({ isUp }) => !isUp)],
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
  readonly changes: Changes;
  readonly hasLed: (id: number, term: number) => boolean;
}

const VERDICT_FACTS: readonly FactPattern<Verdict>[] = [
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
export function checkVerdict(text: string, timeline: Timeline, { step }: Violation): FactCheck {
  const hasLed = (id: number, term: number): boolean =>
    timeline.laneChanges.some(
      (change) => change.step <= step && change.address === id && change.role === 'leader' && change.term === term,
    );
  return checkFacts(text, { changes: listChanges(timeline, [step]), hasLed }, VERDICT_FACTS);
}
