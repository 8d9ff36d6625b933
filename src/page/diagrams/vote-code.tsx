import { type ReactNode, useMemo } from 'react';
import {
  RAFT_VOTE_CODE_LINES,
  type RaftVoteCodeLine,
  SLIDE_VOTE_CODE_LINES,
  type SlideVoteCodeLine,
  traceRaftVoteCode,
  traceSlideVoteCode,
  type VoteCodeTrace,
} from '#engine/cluster/vote-code.ts';
import type { VoteValues } from '#raft/rules/basic.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { HostNamer } from '#texts/types.ts';
import { findLastVoteDecision, type VoteDecisionStep } from '#timeline/history/vote-step.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import type { SceneDiagramProps } from '../scene/diagram-options.ts';
import { useFeatureTexts, useHostNamer } from '../store/texts.ts';
import { getDiagramTexts } from './texts/index.ts';

/** The rule that each line of the Raft listing implements. */
const RULES: Partial<Record<RaftVoteCodeLine, RuleName>> = {
  newer: 'newerTermRule',
  same: 'staleRequestRule',
  unspent: 'oneVotePerTerm',
  upToDate: 'voteRule',
  timer: 'electionTimeoutRule',
  save: 'persistentState',
};

/**
 * Shows the lecture slide's RequestVote beside Raft's. Highlights the lines that the last request ran, and where they
 * disagree.
 */
export default function RequestVoteComparison({ isAsking }: SceneDiagramProps) {
  const { voteCode: labels } = useFeatureTexts(getDiagramTexts);
  const { timeline, step } = useDisplayedStep();
  const name = useHostNamer();
  const last = useMemo(() => (isAsking ? null : findLastVoteDecision(timeline, step)), [timeline, step, isAsking]);

  const isSlide = timeline.spec.broken.includes('voteInNewerTermOnly');
  const slide = last === null ? null : traceSlideVoteCode(last.asked);
  const raft = last === null ? null : traceRaftVoteCode(last.asked);
  const answersDiffer = slide !== null && raft !== null && slide.granted !== raft.granted;

  return (
    <div className="vote-code">
      <p className="vote-request" role="status">
        {isAsking
          ? null
          : last === null
            ? labels.noRequest
            : `${labels.request(last.step, name(last.voter), name(last.asked.candidateId), last.asked.requestTerm)} ${describeVerdict(last, labels, name)}`}
      </p>
      <div className="vote-columns">
        <Listing
          title={labels.slide}
          isActive={isSlide}
          lines={SLIDE_VOTE_CODE_LINES}
          code={labels.slideCode}
          {...{ last, answersDiffer }}
          trace={slide}
        >
          {!isAsking && <p className="vote-missing minor">{labels.missing}</p>}
        </Listing>
        {!isAsking && (
          <Listing
            title={labels.raft}
            isActive={!isSlide}
            lines={RAFT_VOTE_CODE_LINES}
            code={labels.raftCode}
            rules={RULES}
            {...{ last, answersDiffer }}
            trace={raft}
          />
        )}
      </div>
    </div>
  );
}

type Labels = ReturnType<typeof getDiagramTexts>['voteCode'];

function describeVerdict({ asked, voter }: VoteDecisionStep, labels: Labels, name: HostNamer): string {
  const slide = traceSlideVoteCode(asked).granted;
  const raft = traceRaftVoteCode(asked).granted;
  if (slide === raft) return slide ? labels.bothGrant : labels.bothRefuse;
  return slide ? labels.slideAlone(name(voter)) : labels.part(name(voter));
}

interface ListingProps<L extends SlideVoteCodeLine | RaftVoteCodeLine> {
  readonly title: string;
  /** True if the servers in the current run use this version. */
  readonly isActive: boolean;
  readonly lines: readonly L[];
  readonly code: { readonly [line in L]: string };
  readonly rules?: { readonly [line in L]?: RuleName };
  readonly last: VoteDecisionStep | null;
  /** The lines that the last request executed. */
  readonly trace: VoteCodeTrace<L> | null;
  /** True if the two versions give different answers. */
  readonly answersDiffer: boolean;
  readonly children?: ReactNode;
}

/** The lines that produce the answer. */
const ANSWER_LINES: readonly string[] = ['grant', 'refuse', 'answer'];

function Listing<L extends SlideVoteCodeLine | RaftVoteCodeLine>(props: ListingProps<L>) {
  const { title, isActive, lines, code, rules, last, trace, answersDiffer, children } = props;
  const { ruleTitle, voteCode: labels } = useFeatureTexts(getDiagramTexts);
  const name = useHostNamer();

  return (
    <section aria-label={title} className={isActive ? 'run' : undefined}>
      <h3>
        {title} {isActive && <span>{labels.follows}</span>}
      </h3>
      <ol>
        {lines.map((line) => {
          const isTaken = trace?.lines.includes(line) === true;
          const taken = answersDiffer && ANSWER_LINES.includes(line) ? 'parts' : 'taken';
          const note =
            last === null || trace === null || !isTaken ? '' : annotateLine(line, trace, last.asked, labels, name);
          const rule = rules?.[line];
          return (
            <li key={line} className={`vote-line ${trace === null ? 'plain' : isTaken ? taken : 'passed'}`}>
              <code>{code[line]}</code>
              {isTaken && <span className="visually-hidden">, {labels.taken}: </span>}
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

/** Returns the note for an executed line: the values that it compared, or its answer. */
function annotateLine<L extends SlideVoteCodeLine | RaftVoteCodeLine>(
  line: L,
  { holds, granted }: VoteCodeTrace<L>,
  asked: VoteValues,
  labels: Labels,
  name: HostNamer,
): string {
  const verdict = holds[line] === true ? labels.yes : labels.no;
  const now = Math.max(asked.requestTerm, asked.currentTerm);
  const votedFor = asked.requestTerm > asked.currentTerm ? null : asked.votedFor;

  switch (line) {
    case 'newer':
      return `${asked.currentTerm} < ${asked.requestTerm}: ${verdict}`;
    case 'same':
      return `${now} == ${asked.requestTerm}: ${verdict}`;
    case 'unspent':
      return `${votedFor === null ? labels.none : name(votedFor)}: ${verdict}`;
    case 'upToDate':
      return `${labels.last(asked.candidateLastLogTerm, asked.candidateLastLogIndex)}, ${labels.last(asked.lastLogTerm, asked.lastLogIndex)}: ${verdict}`;
    case 'if':
      return verdict;
    case 'answer':
    case 'grant':
    case 'refuse':
      return granted ? labels.grants : labels.refuses;
    default:
      return '';
  }
}
