import { isMajorityOfVoters } from '../../why-not/observed.ts';
import type { FactPattern } from '../facts.ts';
import { type IndexedEntry, listEntries, stores } from '../history.ts';
import { isServerStep, type ServerStep } from '../step.ts';
import { isTrueObjection } from './objections.ts';
import {
  agrees,
  each,
  findReceived,
  listAdded,
  listEntriesAfter,
  listKnownCopies,
  listNamedPending,
  listRemoved,
  namesEntries,
  namesLast,
  type Row,
  some,
} from './row.ts';

/** What story rows say about entries and snapshots. */

const listNewlyCommitted = (step: ServerStep): IndexedEntry[] =>
  listEntriesAfter(step).filter(({ index }) => index > step.was.commitIndex && index <= step.is.commitIndex);

const listCommits = ({ steps }: Row, id?: number): IndexedEntry[] =>
  steps
    .filter(isServerStep)
    .filter(({ was, is }) => is.id === id && [was.role, is.role].includes('leader'))
    .flatMap(listNewlyCommitted);

/** Whether a server had committed the entry before the step. */
function wasCommitted({ history }: Row, { number }: ServerStep, { index, term }: IndexedEntry): boolean {
  return history.steps
    .slice(0, number - 1)
    .filter(isServerStep)
    .some(
      (step) =>
        step.is.commitIndex >= index &&
        listNewlyCommitted(step).some((entry) => entry.index === index && entry.term === term),
    );
}

/** An entry is also committed once a majority has it on disk in the term of its leader, whether or not anybody knows. */
function isStoredInOwnTerm({ history }: Row, { number, was }: ServerStep, entry: IndexedEntry): boolean {
  const holders = history.steps.slice(0, number - 1).flatMap(({ after }) => {
    const disk = after?.disk;
    return disk && stores(disk, entry) && disk.log.lastTerm === disk.currentTerm ? after.address : [];
  });
  return isMajorityOfVoters(was, holders);
}

const isFrom = (step: ServerStep, leader?: number): boolean =>
  findReceived(step, 'AppendEntriesRequest', leader) !== undefined;

const says = ({ sent }: ServerStep, success: boolean): boolean =>
  sent.some(({ message }) => message.type === 'AppendEntriesResponse' && message.success === success);

function listCarried(step: ServerStep): IndexedEntry[] {
  const { log, first = 0, count = 0 } = findReceived(step, 'AppendEntriesRequest')?.entries ?? {};
  return log === undefined ? [] : listEntries({ log }).filter(({ index }) => index >= first && index < first + count);
}

/** Whether the leader knows of this many copies of a named entry that it does not commit. */
function leavesUncommitted(row: Row, ids: readonly number[], stored: number, phrase: string, term?: number): boolean {
  return each(row, ids, (step) =>
    listNamedPending(phrase, step).some(
      (entry) =>
        entry.index > step.is.commitIndex &&
        listKnownCopies(step.is, entry.index).length === stored &&
        (term === undefined || (entry.term === term && term < step.is.currentTerm)),
    ),
  );
}

/** After the row, the sender of its copies counts this many, itself included, and has not committed them. */
function hasTooFewCopies(row: Row, stored: number, voters: number): boolean {
  return some(row, (copy) => {
    const index = listAdded(copy).at(-1)?.index ?? 0;
    const leader = row.steps.findLast(({ is }) => is !== null && is.id === copy.received?.from)?.is;
    if (leader === undefined || leader === null || leader.commitIndex >= index) return false;
    const { voters: all } = leader.configuration;
    const holders = all.filter((id) => id === leader.id || listKnownCopies(leader, index).includes(id));
    const { log, currentTerm, commitIndex } = leader;
    const inputs = {
      index,
      entryTerm: log.termAt(index) ?? 0,
      copies: stored,
      servers: voters,
      currentTerm,
      commitIndex,
    };
    const isEnough = row.history.spec.rules?.commit?.(inputs) ?? 2 * stored > voters;
    return all.length === voters && holders.length === stored && isEnough === false;
  });
}

export const LOG_FACTS: readonly FactPattern<Row>[] = [
  // Entries come and go
  [
    '^@ appends? ~\\.',
    (row, ids, { text }) => each(row, ids, (step) => !isFrom(step) && namesEntries(text, listAdded(step))),
  ],
  [
    '^(S\\d) copies ~ to @(?:\\.|, and commits)',
    (row, [leader], { text }, ids) =>
      each(row, ids, (step) => isFrom(step, leader) && namesEntries(text, listAdded(step))),
  ],
  [
    '^(S\\d) replaces ~ with ~ on @\\.',
    (row, [leader], removed, added, ids) =>
      each(
        row,
        ids,
        (step) =>
          isFrom(step, leader) &&
          namesEntries(removed.text, listRemoved(step)) &&
          namesEntries(added.text, listAdded(step)),
      ),
  ],
  [
    '^(S\\d) replaces ~ on @ with its own\\.',
    (row, [leader], { text }, ids) =>
      each(
        row,
        ids,
        (step) => isFrom(step, leader) && namesEntries(text, listRemoved(step)) && listAdded(step).length > 0,
      ),
  ],
  ['^@ erases? ~\\.', (row, ids, { text }) => each(row, ids, (step) => namesEntries(text, listRemoved(step)))],
  [
    '^(?:The old )?~ (?:was|were) not committed\\.',
    (row, { text }) =>
      some(
        row,
        (step) =>
          namesEntries(text, listRemoved(step)) && !listRemoved(step).some((entry) => wasCommitted(row, step, entry)),
      ),
  ],
  [
    '^@ loses? ~, which (?:was|were) committed\\.',
    (row, ids, { text }) =>
      each(row, ids, (step) => {
        const removed = listRemoved(step);
        const lost = removed.map((_, nth) => removed.slice(0, nth + 1)).find((part) => namesEntries(text, part));
        return lost?.every((entry) => wasCommitted(row, step, entry) || isStoredInOwnTerm(row, step, entry)) === true;
      }),
  ],

  // Followers answer
  [
    '^@ rejects? ~ from (S\\d)(?:: ~)?\\.',
    (row, ids, { text }, [leader], reason) =>
      each(
        row,
        ids,
        (step) =>
          isFrom(step, leader) &&
          says(step, false) &&
          namesEntries(text, listCarried(step)) &&
          isTrueObjection(reason.text, step),
      ),
  ],
  [
    '^@ (reject|accept)s? (?:a heartbeat from (S\\d)|(S\\d)’s heartbeat)(?:: ~)?\\.',
    (row, ids, verb, [from], [leader = from], reason) =>
      each(
        row,
        ids,
        (step) =>
          isFrom(step, leader) &&
          listCarried(step).length === 0 &&
          says(step, verb.text === 'accept') &&
          isTrueObjection(reason.text, step),
      ),
  ],
  [
    '^@ reject (S\\d)’s request: their logs do not match\\.',
    (row, ids, [leader]) =>
      each(row, ids, (step) => {
        const request = findReceived(step, 'AppendEntriesRequest', leader);
        return (
          request !== undefined && !agrees(step) && step.was.log.termAt(request.prevLogIndex) !== request.prevLogTerm
        );
      }),
  ],
  [
    '^@ acknowledges? the log up to index #\\.',
    (row, ids, [index]) =>
      each(row, ids, ({ sent }) => sent.some(({ message }) => 'matchIndex' in message && message.matchIndex === index)),
  ],
  [
    '^@ moves? (?:its|their) commitIndex from # to #\\.',
    (row, ids, [from], [to]) => each(row, ids, ({ was, is }) => was.commitIndex === from && is.commitIndex === to),
  ],

  // Leaders count
  [
    '^@ counts (S\\d) as having its log up to index #\\.',
    (row, ids, [follower = 0], [index]) =>
      each(row, ids, ({ is }) => is.role === 'leader' && is.matchIndex[follower] === index),
  ],
  ['^(S\\d) commits ~[.:]', (row, [id], { text }) => namesLast(text, listCommits(row, id))],
  ['^(S\\d) copies ~ to @, and commits (?:it|them)\\.', (row, [id], { text }) => namesLast(text, listCommits(row, id))],
  [
    '^@ commits [^.:]*: it counts copies on # of # servers\\.',
    (row, ids, [stored], [voters]) =>
      each(row, ids, ({ was, is }) => {
        // After committing a configuration, the leader may have another one, or have stepped down and lost its counts.
        const isReconfigured = is.configuration !== was.configuration || is.role !== 'leader';
        const isCounted =
          listKnownCopies(is, is.commitIndex).length === stored && is.configuration.voters.length === voters;
        return is.commitIndex > was.commitIndex && (isCounted || isReconfigured);
      }),
  ],
  ['^That is # of #, too few to commit\\.', (row, [stored = 0], [voters = 0]) => hasTooFewCopies(row, stored, voters)],
  [
    '^@ knows of # copies of ~, but (?:does not commit it|may not commit it: it is from the older term #)\\.',
    (row, ids, [stored = 0], { text }, [term]) => leavesUncommitted(row, ids, stored, text, term),
  ],

  // Snapshots
  [
    '^@ takes? a snapshot up to index #\\.',
    (row, ids, [index]) =>
      each(row, ids, ({ was, is }) => is.snapshot !== was.snapshot && is.snapshot?.lastIndex === index),
  ],
  [
    '^@ discards? the log up to index #\\.',
    (row, ids, [index = 0]) => each(row, ids, ({ was, is }) => was.log.baseIndex < index && is.log.baseIndex === index),
  ],
  [
    '^(S\\d) sends its snapshot to @\\.',
    (row, [leader], ids) =>
      each(row, ids, (step) => findReceived(step, 'InstallSnapshotRequest', leader) !== undefined),
  ],
  [
    '^@ installs? (S\\d)’s snapshot up to index #\\.',
    (row, ids, [leader], [index]) =>
      each(
        row,
        ids,
        (step) =>
          findReceived(step, 'InstallSnapshotRequest', leader)?.lastIndex === index &&
          step.is.snapshot?.lastIndex === index,
      ),
  ],
  [
    '^@ ignores an old snapshot\\.',
    (row, ids) =>
      each(
        row,
        ids,
        (step) => findReceived(step, 'InstallSnapshotRequest') !== undefined && step.is.snapshot === step.was.snapshot,
      ),
  ],
  [
    '^@ rejects? (S\\d)’s InstallSnapshot(?:: ~)?\\.',
    (row, ids, [leader], reason) =>
      each(
        row,
        ids,
        (step) =>
          findReceived(step, 'InstallSnapshotRequest', leader) !== undefined &&
          step.is.snapshot === step.was.snapshot &&
          isTrueObjection(reason.text, step),
      ),
  ],
  [
    '^@ go(?:es)? back to ~\\.',
    (row, ids, { text }) =>
      each(
        row,
        ids,
        ({ was, is: { configuration } }) =>
          was.configuration !== configuration &&
          namesEntries(text, [{ index: 0, term: 0, command: { kind: 'configuration', configuration } }]),
      ),
  ],
];
