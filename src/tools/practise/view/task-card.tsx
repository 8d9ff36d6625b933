import './practise.css';
import { useEffect, useState } from 'react';
import { usToMs } from '../../../base/time.ts';
import { Button } from '../../../page/shared/button.tsx';
import { getPageBaseUrl } from '../../../page/shared/page-url.ts';
import { copyLinkToClipboard } from '../../../page/shell/route-page.tsx';
import { appStore, useAppState, useCurrentTimeline } from '../../../page/state/hooks.ts';
import { openRoute } from '../../../page/state/route.ts';
import { useHostNamer, useSceneTextLocalizer, useText } from '../../../page/state/text.ts';
import { TextField } from '../../../page/windows/fields.tsx';
import { type Act, fewestActs, isAllowed, scenarioWith, timeOf } from '../model/judge.ts';
import { TASKS } from '../model/tasks.ts';
import { hashInWords, hashOfTry, openTask, type Try, tryOf } from '../state/trying.ts';

/** Beside the cluster of a task: the acts so far, and how to go on. */
export default function TaskCard() {
  const { tasks } = useText();
  const now = useAppState(tryOf);
  if (now === null) return null;
  return (
    <aside className="task-card" aria-label={tasks.region}>
      <Acts {...now} />
      {now.state === 'solved' ? <Solved {...now} /> : <Trying key={now.task.name} {...now} />}
    </aside>
  );
}

function Acts({ task, acts, state, given }: Try) {
  const { tasks, actionText, common } = useText();
  const name = useHostNamer();
  const timeline = useCurrentTimeline();
  const isOpen = state === 'open' && given === 0 && acts.length < task.acts;
  const textOf = (act: Act): string => act.map(({ action }) => actionText(action, name)).join(common.signs.saying);
  return (
    <ol className="task-acts">
      {acts.map((act, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an act is its place
        <li key={place}>
          <b className="task-number done">{place + 1}</b>
          <span>{textOf(act)}</span>
          <small>
            {act.every((placed) => isAllowed(task, placed))
              ? tasks.at(Math.round(usToMs(timeOf(timeline, act[0]))))
              : tasks.notAllowed}
          </small>
        </li>
      ))}
      {isOpen && (
        <li>
          <b className="task-number">{acts.length + 1}</b>
          <small>{tasks.firstAct}</small>
        </li>
      )}
    </ol>
  );
}

function Trying({ task, state, given }: Try) {
  const { tasks, menus } = useText();
  const say = useSceneTextLocalizer();
  const playing = useAppState((app) => app.playing);
  const [isHinted, setHinted] = useState(false);
  const { play, pause, undo } = appStore.getState();
  const showSolution = (): void => openTask(appStore, task, scenarioWith(task, task.solution));
  return (
    <>
      <div className="ways">
        {state === 'open' ? (
          <Button className="way primary" onClick={playing ? pause : play}>
            {playing ? tasks.pause : tasks.wait}
          </Button>
        ) : (
          <Button className="way primary" onClick={undo}>
            {menus.undo}
          </Button>
        )}
        <Button className="way" onClick={() => openTask(appStore, task)}>
          {given > 0 ? tasks.tryYourself : tasks.again}
        </Button>
        {given === 0 && (
          <Button className="quiet" onClick={isHinted ? showSolution : () => setHinted(true)}>
            {isHinted ? tasks.showSolution : tasks.hint}
          </Button>
        )}
      </div>
      <p role="status">{isHinted && say(task.hint)}</p>
    </>
  );
}

function Solved({ task, acts, given, reachedAt }: Try) {
  const { tasks } = useText();
  const say = useSceneTextLocalizer();
  const hash = useSolutionHash(task.name, reachedAt ?? 0);
  const fewest = fewestActs(task);
  const next = TASKS[task.number];
  const isLonger = acts.length > fewest;
  return (
    <>
      <p>
        {isLonger ? tasks.canBeShorter(fewest) : acts.length === fewest ? tasks.isShortest : tasks.isRecord(fewest)}
      </p>
      <div className="ways">
        <Button className="way primary" onClick={() => (next ? openTask(appStore, next) : openRoute('practise'))}>
          {next ? tasks.next(say(next.title)) : tasks.all}
        </Button>
        <Button className="way" onClick={() => openTask(appStore, task)}>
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
        <Button className="quiet" onClick={() => void copyLinkToClipboard(hash)}>
          {tasks.copy}
        </Button>
      </div>
    </>
  );
}

/** A solution that cannot be said in words has the packed link of its run. */
function useSolutionHash(name: string, reachedAt: number): string {
  const inWords = useAppState((state) => hashInWords(state, name, reachedAt));
  const [packed, setPacked] = useState('');
  useEffect(() => {
    if (inWords === null) void hashOfTry(appStore, name, {}).then(setPacked);
  }, [inWords, name]);
  return inWords ?? packed;
}
