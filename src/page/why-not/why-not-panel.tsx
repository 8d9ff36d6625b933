import { useEffect, useMemo, useRef, useState } from 'react';
import { formatMs } from '../../base/time.ts';
import { leaderIn } from '../../engine/cluster/leader.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { type Condition, missingOf, type Next } from '../../run/why-not/condition.ts';
import { Outlook } from '../../run/why-not/outlook.ts';
import { SinceWhen } from '../../run/why-not/since.ts';
import { whyNot as answerTo, type WhyNot, type WhyNotQuestion } from '../../run/why-not/why-not.ts';
import type { Messages } from '../../texts/index.ts';
import type { NameOf } from '../../texts/types.ts';
import { Section } from '../details/parts.tsx';
import { Button } from '../shared/button.tsx';
import { usePacedStep } from '../shared/paced.ts';
import { appStore } from '../state/hooks.ts';
import { useNames, useText } from '../state/text.ts';
import { Act, ConditionItem, type Since } from './conditions.tsx';
import { closeAnswer } from './questions.ts';

/** Why something has not happened: one sentence, then the conditions, at the moment on show. */
export default function WhyNotPanel({ question }: { readonly question: WhyNotQuestion }) {
  const text = useText();
  const { whyNot } = text;
  const name = useNames();
  const { timeline, step } = usePacedStep();
  const heading = useRef<HTMLHeadingElement>(null);
  const answer = useMemo(() => answerTo(timeline.spec, timeline.worldAt(step), question), [timeline, step, question]);
  const since = useSince(timeline, step, answer);
  const outlook = useOutlook(timeline, step, question);
  const world = timeline.worldAt(step);
  // What is offered as a repair is not offered twice.
  const offered = outlook?.repairs.map(({ actions }) => JSON.stringify(actions)) ?? [];
  // Another server's heartbeats set a timer again before it runs out.
  const comes = (next: Next): boolean => {
    if (next.kind === 'act') return !offered.includes(JSON.stringify(next.actions));
    return (
      outlook === null || !('server' in next) || next.kind === 'command' || outlook.waiting?.server === next.server
    );
  };
  // Whoever asks wants to hear the answer: it is read from its beginning.
  useEffect(() => {
    heading.current?.focus();
  }, []);
  const { happened, conditions } = answer;
  const leader = leaderIn(world)?.raft.id ?? null;
  const asksForLeader = question.kind === 'lead' || question.kind === 'anyLeader';
  const sentence = (): string => {
    if (outlook !== null) return text.answerText({ ...answer, outlook, leader }, name);
    const head = text.questionText(question, happened, name);
    return happened ? head : `${head} ${reasonOf(conditions, text, name)}`;
  };
  const holding = conditions.filter(({ holds }) => holds).length;
  return (
    <section className="whynot" aria-label={whyNot.region}>
      <p className="text-buttons insp-back">
        <Button onClick={() => closeAnswer()}>{whyNot.close}</Button>
      </p>
      <h2 className="visually-hidden" ref={heading} tabIndex={-1}>
        {whyNot.title}
      </h2>
      <p className="insp-why">{sentence()}</p>
      {!happened && outlook !== null && (
        <OutlookPart outlook={outlook} nowUs={world.nowUs} isSo={asksForLeader && outlook.waiting?.server === leader} />
      )}
      {!happened && conditions.length > 0 && (
        <Section title={whyNot.conditions} end={whyNot.count(holding, conditions.length)}>
          <ol className="whynot-list">
            {conditions.map((condition, place) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the order of the conditions is that in which they come about
              <ConditionItem key={place} condition={condition} since={since} timeline={timeline} comes={comes} />
            ))}
          </ol>
        </Section>
      )}
    </section>
  );
}

/** The first thing that is missing. */
function reasonOf(conditions: readonly Condition[], text: Messages, name: NameOf): string {
  const first = missingOf(conditions)[0];
  return first === undefined ? text.whyNot.nothingMissing : text.claimText(first.claim, false, name);
}

/** What comes of it if everybody waits. Null for votes and candidates. Repairs are looked for bit by bit. */
export function useOutlook(timeline: Timeline, step: number, question: WhyNotQuestion): Outlook | null {
  const isAsked = question.kind !== 'stand' && question.kind !== 'vote';
  const outlook = useMemo(
    () => (isAsked ? new Outlook(timeline.spec, timeline.worldAt(step), question) : null),
    [timeline, step, isAsked, question],
  );
  const [, setFound] = useState(0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | null = null;
    const look = (): void => {
      const { length } = outlook?.repairs ?? [];
      outlook?.look();
      if (outlook?.isDone === true || outlook?.repairs.length !== length) setFound((count) => count + 1);
      timer = outlook === null || outlook.isDone ? null : setTimeout(look, 0);
    };
    look();
    return () => {
      if (timer !== null) clearTimeout(timer);
    };
  }, [outlook]);
  return outlook;
}

interface OutlookProps {
  readonly outlook: Outlook;
  readonly nowUs: number;
  /** It is so already: the leader that there is leads on. */
  readonly isSo: boolean;
}

/** When it comes about if everybody waits, or what would help. */
function OutlookPart({ outlook, nowUs, isSo }: OutlookProps) {
  const words = useText().whyNot.outlook;
  const { waiting, repairs, isDone } = outlook;
  if (waiting !== null) {
    const { atUs } = waiting;
    if (isSo || atUs <= nowUs) return null;
    return (
      <p className="text-buttons">
        <Button onClick={() => appStore.getState().seekTime(atUs)}>{words.goThere(formatMs(atUs))}</Button>
      </p>
    );
  }
  return (
    <>
      <p>{repairs.length > 0 ? words.repairs : isDone ? words.noRepair : words.searching}</p>
      {repairs.length > 0 && (
        <ul className="whynot-next">
          {repairs.map(({ actions }) => (
            <li key={JSON.stringify(actions)}>
              <Act actions={actions} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

const NONE: Since = new Map();

/** Looks back from where the answer was given, a little at a time, so that the page stays free in between. */
function useSince(timeline: Timeline, step: number, answer: WhyNot): Since {
  const [found, setFound] = useState<{ readonly answer: WhyNot; readonly since: Since } | null>(null);
  useEffect(() => {
    const search = new SinceWhen(timeline, step, answer);
    let timer: ReturnType<typeof setTimeout> | null = null;
    const look = (): void => {
      const { size } = search.found;
      search.look();
      if (search.found.size > size) setFound({ answer, since: new Map(search.found) });
      timer = search.isDone ? null : setTimeout(look, 0);
    };
    timer = setTimeout(look, 0);
    return () => {
      if (timer !== null) clearTimeout(timer);
    };
  }, [timeline, step, answer]);
  return found?.answer === answer ? found.since : NONE;
}
