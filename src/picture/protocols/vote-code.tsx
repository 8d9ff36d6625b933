import { type ReactNode, useMemo } from 'react';
import {
  RAFT_VOTE_CODE_LINES,
  type RaftVoteCodeLine,
  SLIDE_VOTE_CODE_LINES,
  type SlideVoteCodeLine,
  traceRaftVoteCode,
  traceSlideVoteCode,
  type VoteCodeTrace,
} from '../../engine/cluster/vote-code.ts';
import { usePacedStep } from '../../page/shared/paced.ts';
import { useNames, useText } from '../../page/state/text.ts';
import type { VoteValues } from '../../raft/rules/basic.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { findLastVoteDecision, type VoteDecisionStep } from '../../run/timeline/vote-step.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import type { PictureProps } from './picture-panel.tsx';

/** The rule that a line of Raft follows. */
const RULES: Partial<Record<RaftVoteCodeLine, RuleName>> = {
  newer: 'newerTermRule',
  same: 'staleRequestRule',
  unspent: 'oneVotePerTerm',
  upToDate: 'voteRule',
  timer: 'electionTimeoutRule',
  save: 'persistentState',
};

/** RequestVote as a slide has it beside Raft's: lit is what the last request took in each, marked is where they part. */
export default function VoteCode({ isAsking }: PictureProps) {
  const { voteCode: words } = useText();
  const { timeline, step } = usePacedStep();
  const name = useNames();
  const last = useMemo(() => (isAsking ? null : findLastVoteDecision(timeline, step)), [timeline, step, isAsking]);
  const isSlide = timeline.spec.broken.includes('voteInNewerTermOnly');
  const slide = last === null ? null : traceSlideVoteCode(last.asked);
  const raft = last === null ? null : traceRaftVoteCode(last.asked);
  const parts = slide !== null && raft !== null && slide.granted !== raft.granted;
  return (
    <div className="vote-code">
      <p className="vote-request" role="status">
        {isAsking
          ? null
          : last === null
            ? words.noRequest
            : `${words.request(last.step, name(last.voter), name(last.asked.candidateId), last.asked.requestTerm)} ${verdictOf(last, words, name)}`}
      </p>
      <div className="vote-columns">
        <Listing
          title={words.slide}
          isRun={isSlide}
          lines={SLIDE_VOTE_CODE_LINES}
          code={words.slideCode}
          {...{ last, parts }}
          trace={slide}
        >
          {!isAsking && <p className="vote-missing minor">{words.missing}</p>}
        </Listing>
        {!isAsking && (
          <Listing
            title={words.raft}
            isRun={!isSlide}
            lines={RAFT_VOTE_CODE_LINES}
            code={words.raftCode}
            rules={RULES}
            {...{ last, parts }}
            trace={raft}
          />
        )}
      </div>
    </div>
  );
}

type Words = Messages['voteCode'];

function verdictOf({ asked, voter }: VoteDecisionStep, words: Words, name: HostNamer): string {
  const [slide, raft] = [traceSlideVoteCode(asked).granted, traceRaftVoteCode(asked).granted];
  if (slide === raft) return slide ? words.bothGrant : words.bothRefuse;
  return slide ? words.slideAlone(name(voter)) : words.part(name(voter));
}

interface ListingProps<L extends SlideVoteCodeLine | RaftVoteCodeLine> {
  readonly title: string;
  /** Whether the servers on show follow it. */
  readonly isRun: boolean;
  readonly lines: readonly L[];
  readonly code: { readonly [line in L]: string };
  readonly rules?: { readonly [line in L]?: RuleName };
  readonly last: VoteDecisionStep | null;
  /** What the last request took. */
  readonly trace: VoteCodeTrace<L> | null;
  /** Whether the two come to different answers. */
  readonly parts: boolean;
  readonly children?: ReactNode;
}

/** Where the answer is given. */
const ANSWERS: readonly string[] = ['grant', 'refuse', 'answer'];

function Listing<L extends SlideVoteCodeLine | RaftVoteCodeLine>(props: ListingProps<L>) {
  const { title, isRun, lines, code, rules, last, trace, parts, children } = props;
  const { ruleTitle, voteCode: words } = useText();
  const name = useNames();
  return (
    <section aria-label={title} className={isRun ? 'run' : undefined}>
      <h3>
        {title} {isRun && <span>{words.follows}</span>}
      </h3>
      <ol>
        {lines.map((line) => {
          const isTaken = trace?.lines.includes(line) === true;
          const taken = parts && ANSWERS.includes(line) ? 'parts' : 'taken';
          const note = last === null || trace === null || !isTaken ? '' : noteOf(line, trace, last.asked, words, name);
          const rule = rules?.[line];
          return (
            <li key={line} className={`vote-line ${trace === null ? 'plain' : isTaken ? taken : 'passed'}`}>
              <code>{code[line]}</code>
              {isTaken && <span className="visually-hidden">, {words.taken}: </span>}
              {note !== '' && <b>{note}</b>}
              {rule !== undefined && <i>{ruleTitle(rule)}</i>}
            </li>
          );
        })}
      </ol>
      {children}
    </section>
  );
}

/** What a line came to: the values that it compared, or what it answered. */
function noteOf<L extends SlideVoteCodeLine | RaftVoteCodeLine>(
  line: L,
  { holds, granted }: VoteCodeTrace<L>,
  asked: VoteValues,
  words: Words,
  name: HostNamer,
): string {
  const verdict = holds[line] === true ? words.yes : words.no;
  const now = Math.max(asked.requestTerm, asked.currentTerm);
  const votedFor = asked.requestTerm > asked.currentTerm ? null : asked.votedFor;
  switch (line) {
    case 'newer':
      return `${asked.currentTerm} < ${asked.requestTerm}: ${verdict}`;
    case 'same':
      return `${now} == ${asked.requestTerm}: ${verdict}`;
    case 'unspent':
      return `${votedFor === null ? words.none : name(votedFor)}: ${verdict}`;
    case 'upToDate':
      return `${words.last(asked.candidateLastLogTerm, asked.candidateLastLogIndex)}, ${words.last(asked.lastLogTerm, asked.lastLogIndex)}: ${verdict}`;
    case 'if':
      return verdict;
    case 'answer':
    case 'grant':
    case 'refuse':
      return granted ? words.grants : words.refuses;
    default:
      return '';
  }
}
