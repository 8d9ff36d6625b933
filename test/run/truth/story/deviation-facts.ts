import type { ClusterSpec } from '../../../../src/engine/cluster/types.ts';
import { en } from '../../../../src/texts/en/index.ts';
import type { FactPattern } from '../facts.ts';
import type { ServerStep, Step } from '../step.ts';
import { wins } from '../step.ts';
import { isTrueObjection } from './objections.ts';
import { agrees, each, listKnownCopies, listNamedPending, type Row, replayUnderRaft, some } from './row.ts';

/** What story rows say that Raft would do instead. Each such step is taken again with Raft's rules. */

/** What a step leaves behind: the server, its messages and its timers. */
const summarize = ({ is, sent, facts }: Step): string =>
  JSON.stringify([is, sent.map(({ to, message }) => [to, message]), facts.filter(({ type }) => type === 'TimerSet')]);

const deviates = (row: Row, step: Step): boolean => summarize(step) !== summarize(replayUnderRaft(row, step));

const CUSTOM_RULE_TITLES: Readonly<Record<string, keyof NonNullable<ClusterSpec['rules']>>> = {
  'newer term rule': 'stepDown',
  'vote rule': 'vote',
  'election rule': 'win',
  'log matching check': 'accept',
  'conflict rule': 'truncate',
  'commit rule': 'commit',
  'follower commit rule': 'followerCommit',
};

/** Whether the leader and Raft disagree about committing a named entry, as said. */
function commitsUnlikeRaft(
  row: Row,
  phrase: string,
  raftCommits: boolean,
  isSo: (step: ServerStep, index: number) => boolean,
): boolean {
  return some(row, (step) =>
    listNamedPending(phrase, step).some(({ index }) => {
      if (step.is.commitIndex >= index === raftCommits || !isSo(step, index)) return false;
      return (replayUnderRaft(row, step).is?.commitIndex ?? 0) >= index === raftCommits;
    }),
  );
}

export const DEVIATION_FACTS: readonly FactPattern<Row>[] = [
  [
    '^Under Raft, @ would agree\\.',
    (row, ids) => each(row, ids, (step) => !agrees(step) && agrees(replayUnderRaft(row, step))),
  ],
  [
    '^Raft would make @ (?:refuse|reject it)(?:: ~)?\\.',
    (row, ids, reason) =>
      each(
        row,
        ids,
        (step) => agrees(step) && !agrees(replayUnderRaft(row, step)) && isTrueObjection(reason.text, step),
      ),
  ],
  [
    '^Raft would wait for more than # of # votes\\.',
    (row, [votes], [voters]) =>
      some(row, (step) => {
        const { is } = step;
        const isCounted =
          is.role === 'leader' && is.configuration.voters.filter((id) => is.votesGranted.includes(id)).length === votes;
        return (
          wins(step) &&
          isCounted &&
          is.configuration.voters.length === voters &&
          replayUnderRaft(row, step).is?.role !== 'leader'
        );
      }),
  ],
  [
    '^Raft would (not |)commit ~ with # of # copies\\.',
    (row, not, { text }, [stored], [voters]) =>
      commitsUnlikeRaft(row, text, not.text === '', ({ was, is }, index) =>
        // A leader that commits its own removal steps down, and loses its counts.
        is.role === 'leader'
          ? listKnownCopies(is, index).length === stored && is.configuration.voters.length === voters
          : was.role === 'leader',
      ),
  ],
  [
    '^Raft would not commit ~ yet: it is from term #, not from (S\\d)’s term #\\.',
    (row, { text }, [term], [id], [ownTerm]) =>
      commitsUnlikeRaft(
        row,
        text,
        false,
        ({ is }, index) =>
          is.id === id && is.currentTerm === ownTerm && is.log.termAt(index) === term && term !== ownTerm,
      ),
  ],
  [
    '^Under Raft, the commitIndex of @ would be #, not #\\.',
    (row, ids, [allowed], [index]) =>
      each(row, ids, (step) => step.is.commitIndex === index && replayUnderRaft(row, step).is?.commitIndex === allowed),
  ],
  [
    '^@ decides? against “~”\\.',
    (row, ids, { text }) => {
      const { rules, broken } = row.history.spec;
      const name = CUSTOM_RULE_TITLES[text];
      const isReplaced = (name !== undefined && rules?.[name] !== undefined) || broken.length > 0;
      return isReplaced && each(row, ids, (step) => deviates(row, step));
    },
  ],
  [
    '^Not Raft at @: ~\\.',
    (row, ids, { text }) =>
      row.history.spec.broken.some((name) => en.brokenRules[name] === text) &&
      each(row, ids, (step) => deviates(row, step)),
  ],
  ['^Under Raft, @ would act differently here\\.', (row, ids) => each(row, ids, (step) => deviates(row, step))],
];
