import { useEffect, useRef } from 'react';
import { tryOut } from '../../picture/cluster/try-on.ts';
import { fill } from '../../texts/text.ts';
import { Button } from '../shared/button.tsx';
import { later } from '../shared/later.ts';
import { appStore, useApp, useTimeline } from '../state/hooks.ts';
import { openPanel } from '../state/panels.ts';
import { currentTimeline } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';
import { type Lesson, lessonAt, nextTry } from './first-lesson.ts';

const LogsView = later(async () => ({ default: (await import('../../picture/logs/logs-view.tsx')).LogsView }));

/** Virtual seconds per real second where nothing but a timer runs, where an answer is awaited, and otherwise. */
const WHILE_WAITING = 0.1;
const WHILE_ANSWERED = 0.02;
const AT_REST = 0.01;

const PACES: { readonly [S in Lesson['says']]?: number } = {
  noHeartbeats: WHILE_WAITING,
  candidate: WHILE_ANSWERED,
  restarted: WHILE_ANSWERED,
  sent: WHILE_ANSWERED,
  reconnected: WHILE_ANSWERED,
};

/** On a first visit: what the last thing showed, and one thing to try next. The rest of the page opens on request. */
export default function FirstSteps() {
  const { firstSteps, shell } = useText();
  const name = useNames();
  const timeline = useTimeline();
  const step = useApp((state) => state.cursor.step);
  const lesson = lessonAt(timeline, step);
  const next = nextTry(timeline, step, lesson);
  const isTouched = timeline.actionsUntil(step).length > 0;
  // The start is on show while a slow link opens, whose run would keep the faster pace.
  usePace(step === 0 ? AT_REST : (PACES[lesson.says] ?? AT_REST));
  const { says, leader, other, ...numbers } = lesson;
  const nameOf = (who: number | undefined): string => (who === undefined ? '' : name(who));
  const isElected = says === 'elected' || says === 'cutLeader';
  return (
    <>
      {(says === 'sent' || says === 'committed') && (
        <section className="first-logs" aria-label={shell.logs}>
          <LogsView />
        </section>
      )}
      <div className="first-words">
        <p className="first-hint" role="status">
          {isTouched || leader === undefined
            ? fill(firstSteps[says], { ...numbers, leader: nameOf(leader), other: nameOf(other) })
            : shell.hint(nameOf(leader))}
        </p>
        <div className="ways">
          {isTouched && next !== null && (
            <Button className="way primary" onClick={() => tryOut(next)}>
              {fill(firstSteps.next[next.name], { who: name(next.who) })}
            </Button>
          )}
          {isTouched ? (
            <Button className="quiet" onClick={() => lookCloser(isElected)}>
              {isElected ? firstSteps.seeVote : firstSteps.more}
            </Button>
          ) : (
            <details>
              <summary className="quiet">{firstSteps.whatFor}</summary>
              <p className="first-purpose">{firstSteps.purpose}</p>
            </details>
          )}
        </div>
      </div>
    </>
  );
}

/** Leaves the first steps for the whole page: here, or where the election began that the last act brought about. */
function lookCloser(atElection: boolean): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  const acted = timeline.deeds.filter(({ step }) => step <= state.cursor.step).pop()?.step ?? 0;
  const election = atElection ? timeline.nearest(acted, ['roleChanged'], 1) : null;
  state.pause();
  state.setSpeed(AT_REST);
  if (election !== null) state.seekStep(election);
  openPanel('details');
}

/** Waiting is short and what matters is slow, until the person chooses a speed. */
function usePace(pace: number): void {
  const given = useRef(appStore.getState().speed);
  useEffect(() => {
    const { speed, setSpeed } = appStore.getState();
    if (speed !== given.current) return;
    given.current = pace;
    setSpeed(given.current);
  }, [pace]);
}
