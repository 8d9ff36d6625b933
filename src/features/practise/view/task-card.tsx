import { buildLinkHash } from '#page/sharing/share.ts';
import './practise.css';
import { useEffect, useRef, useState } from 'react';
import { usToMs } from '#base/time.ts';
import { Button } from '#page/controls/button.tsx';
import { TextField } from '#page/controls/fields.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { useFollowUp } from '#page/scene/follow-up.ts';
import { copyLinkToClipboard } from '#page/shell/route-page.tsx';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getPageBaseUrl } from '#page/store/view/page-url.ts';
import { openRoute } from '#page/store/view/route.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import {
  countMovesInBestSolution,
  createTaskScenarioWithMoves,
  getActionTimeUs,
  isActionAllowedInTask,
  type TaskMove,
} from '../model/judge.ts';
import { PRACTISE_TASKS } from '../model/tasks.ts';
import { getCurrentTaskAttempt, openTask, type TaskAttempt } from '../state/task-attempt.ts';
import { buildReadableTaskHash } from '../state/task-hash.ts';
import { createTaskLocalizer, getPractiseTexts } from '../texts/index.ts';

/** The card next to a task's cluster, with the moves so far and the available controls. */
export default function TaskCard() {
  const { tasks } = useFeatureTexts(getPractiseTexts);
  const attempt = useAppState(getCurrentTaskAttempt);
  if (attempt === null) return null;
  return (
    <aside className="task-card" aria-label={tasks.region}>
      <MoveList {...attempt} />
      {attempt.state === 'solved' ? (
        <SolvedControls {...attempt} />
      ) : (
        <AttemptControls key={attempt.task.name} {...attempt} />
      )}
    </aside>
  );
}

function MoveList({ task, acts, state, given }: TaskAttempt) {
  const texts = useFeatureTexts(getPractiseTexts);
  const { tasks, common } = texts;
  const name = useHostNamer();
  const timeline = useCurrentTimeline();

  const needsFirstMove = state === 'open' && given === 0 && acts.length === 0;
  const describeMove = (act: TaskMove): string =>
    act.map(({ action }) => describeUserAction(action, name, texts)).join(common.signs.saying);

  return (
    <ol className="task-acts">
      {acts.map((act, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a move is identified by its index
        <li className="task-move" key={index}>
          <b className="task-number done">{index + 1}</b>
          <span>{describeMove(act)}</span>
          <small>
            {act.every((placed) => isActionAllowedInTask(task, placed))
              ? tasks.at(Math.round(usToMs(getActionTimeUs(timeline, act[0]))))
              : tasks.notAllowed}
          </small>
        </li>
      ))}
      {needsFirstMove && (
        <li>
          <b className="task-number">1</b>
          <small>{tasks.firstAct}</small>
        </li>
      )}
    </ol>
  );
}

function AttemptControls({ task, acts, state, given }: TaskAttempt) {
  const { tasks, menus } = useFeatureTexts(getPractiseTexts);
  const localize = useFeatureTexts(createTaskLocalizer);
  const playing = useAppState((state) => state.playing);
  const [isHinted, setHinted] = useState(false);
  const hint = useRef<HTMLParagraphElement>(null);
  // On a phone, a long hint ends below the card's edge.
  useEffect(() => {
    if (isHinted) scrollIntoSight(hint.current);
  }, [isHinted]);

  const isOpen = state === 'open';
  const { play, pause, undo, seekStep } = appStore.getState();
  const undoMoveOrWait = (): void => (acts.length === 0 ? seekStep(0) : undo());
  const showSolution = (): void => openTask(task, createTaskScenarioWithMoves(task, task.solution));

  return (
    <>
      <p role="status" ref={hint}>
        {isHinted && given === 0 && localize(task.hint)}
      </p>
      <div className="live-buttons">
        <Button
          variant={isOpen ? 'primary' : 'secondary'}
          className="task-main"
          disabled={!isOpen}
          onClick={playing ? pause : play}
        >
          {playing && isOpen ? tasks.pause : tasks.wait}
        </Button>
        {given === 0 && (
          <Button
            variant={isOpen ? 'secondary' : 'primary'}
            disabled={isOpen && acts.length === 0}
            onClick={undoMoveOrWait}
          >
            {menus.undo}
          </Button>
        )}
        <Button variant="secondary" onClick={() => openTask(task)}>
          {given > 0 ? tasks.tryYourself : tasks.again}
        </Button>
        {given === 0 && (
          <Button variant="quiet" onClick={isHinted ? showSolution : () => setHinted(true)}>
            {isHinted ? tasks.showSolution : tasks.hint}
          </Button>
        )}
        <FollowUpButton className="quiet" />
      </div>
    </>
  );
}

function SolvedControls({ task, acts, given, reachedAt }: TaskAttempt) {
  const { tasks } = useFeatureTexts(getPractiseTexts);
  const localize = useFeatureTexts(createTaskLocalizer);
  const hash = useSolutionHash(task.name, reachedAt ?? 0);
  const fewest = countMovesInBestSolution(task);
  const next = PRACTISE_TASKS[task.number];
  const isInCourse = useFollowUp() !== null;
  const isLonger = acts.length > fewest;

  return (
    <>
      <p>
        {isLonger ? tasks.canBeShorter(fewest) : acts.length === fewest ? tasks.isShortest : tasks.isRecord(fewest)}
      </p>
      <div className="live-buttons">
        {isInCourse ? (
          <FollowUpButton className="button primary" />
        ) : (
          <Button variant="primary" onClick={() => (next ? openTask(next) : openRoute('practise'))}>
            {next ? tasks.next(localize(next.title)) : tasks.all}
          </Button>
        )}
        <Button variant="secondary" onClick={() => openTask(task)}>
          {given > 0 ? tasks.tryYourself : tasks.again}
        </Button>
      </div>
      <div className="task-link">
        <TextField
          label={tasks.link}
          className="mono"
          readOnly
          value={getPageBaseUrl().url + hash}
          onChange={() => {}}
        />
        <Button variant="quiet" onClick={() => void copyLinkToClipboard(hash)}>
          {tasks.copy}
        </Button>
      </div>
    </>
  );
}

/** Leads from a task of the course to its next step. */
function FollowUpButton({ className }: { readonly className: string }) {
  const followUp = useFollowUp();
  return (
    followUp !== null && (
      <Button className={className} onClick={() => void followUp.open()}>
        {followUp.label}
      </Button>
    )
  );
}

/** Returns the solution's URL fragment: the readable form if there is one, otherwise the compressed run. */
function useSolutionHash(name: string, reachedAt: number): string {
  const readableHash = useAppState((state) => buildReadableTaskHash(state, name, reachedAt));
  const [packed, setPacked] = useState('');
  useEffect(() => {
    if (readableHash === null) void buildLinkHash({}).then(setPacked);
  }, [readableHash]);
  return readableHash ?? packed;
}
