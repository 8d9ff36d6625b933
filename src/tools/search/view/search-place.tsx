import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { type BrokenRuleName, getBrokenRule, preservesLiveness } from '../../../engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '../../../engine/safety/invariants.ts';
import { Button } from '../../../page/shared/button.tsx';
import { RoutePageHeader } from '../../../page/shell/route-page.tsx';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { openDialog } from '../../../page/state/open-dialog.ts';
import { closeRoute } from '../../../page/state/route.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import type { ToolSlotProps } from '../../../page/state/tool.ts';
import { SelectField } from '../../../page/windows/fields.tsx';
import { createGoalChecker } from '../../../run/query/goal.ts';
import { getHostLabel } from '../../../run/scenario/types.ts';
import type { Messages } from '../../../texts/index.ts';
import { isHarmless } from '../model/methods.ts';
import { branchText, decisiveText, TWO_LEADERS, triedAllText } from '../say.ts';
import {
  beginSearch,
  endSearch,
  forgetSearch,
  LENGTHS,
  restSearch,
  type Searching,
  type Seconds,
  setLength,
  taskFor,
  useSearching,
  type Wanted,
  wanted,
} from '../state/searching.ts';
import { type Aim, type FoundScenario, isShortening, type SearchTask } from '../state/task.ts';
import { bestIn, randomEventsIn, spentMsOf } from '../state/ways.ts';
import { openFound, ToldRun } from './found-run.tsx';

/** Beside the measurements, or on a page of its own for whoever came with a question. */
export default function SearchPlace({ part }: ToolSlotProps['experiment']) {
  const { findRun: words } = useText();
  const request = useStore(wanted);
  const search = request !== null && <Search key={JSON.stringify(request)} {...request} />;
  return part === '' ? (
    <section className="place-box">
      <Aims />
      {search}
    </section>
  ) : (
    <section className="place-sides">
      <div>
        <RoutePageHeader title={words.alone} />
        {search}
      </div>
      <div className="place-box">
        <Aims />
      </div>{' '}
    </section>
  );
}

/** What can be looked for. The run of a small protocol is not searched, but a new cluster can be. */
function Aims() {
  const { findRun: words, brokenRules } = useText();
  const request = useStore(wanted);
  const isRaft = useAppState(({ scenario }) => scenario.lesson === undefined);
  const hasBegun = useAppState(({ cursor }) => cursor.step > 0);
  const aims: readonly (readonly [string, Aim])[] = [
    [words.aims.twoLeaders, { kind: 'sometimes', source: TWO_LEADERS }],
    [words.aims.lostEntry, { kind: 'rule', rule: 'committedStays' }],
    [words.aims.anyRule, { kind: 'anyRule' }],
    [words.aims.state, { kind: 'state' }],
    [words.aims.event, { kind: 'event' }],
  ];
  const rules = Object.entries({ '': words.chooseRule, ...brokenRules }).map(([value, label]) => ({ value, label }));
  const breakRule = (name: string): void =>
    wanted.setState(name === '' ? null : { aim: { kind: 'anyRule' }, breaking: name as BrokenRuleName }, true);
  return (
    <div>
      <h2>{words.heading}</h2>
      <ul className="place-list" hidden={!isRaft}>
        {aims.map(([label, aim]) => (
          <li key={label} hidden={isShortening(aim) && !hasBegun}>
            <Button
              aria-current={JSON.stringify(request) === JSON.stringify({ aim })}
              onClick={() => wanted.setState({ aim }, true)}
            >
              {label}
            </Button>
          </li>
        ))}
        <li>
          <Button onClick={() => openDialog({ kind: 'properties' })}>{words.aims.own}</Button>
        </li>
      </ul>
      <SelectField label={words.breakRule} value={request?.breaking ?? ''} options={rules} onChange={breakRule} />
    </div>
  );
}

/** Looks for a run in which something goes wrong, or for the shortest way to the moment on show. */
function Search({ aim, breaking }: Wanted) {
  const text = useText();
  const { findRun: words } = text;
  const [task] = useState(() => taskFor(appStore.getState(), aim, breaking ?? null));
  const [isReached] = useState(() => {
    const world = currentTimeline(appStore.getState()).worldAt(task.step);
    return breaking === undefined && !isShortening(aim) && createGoalChecker(aim).isReachedAt(world);
  });
  const why = breaking !== undefined && preservesLiveness(breaking) ? words.whyRecovers[breaking] : null;
  const isNeeded = !isReached && why === null;
  useEffect(() => {
    if (isNeeded) beginSearch(task, usualLength(task));
    return forgetSearch;
  }, [task, isNeeded]);
  const searching = useSearching();
  const what = breaking === undefined ? nameOfAim(aim, text) : text.brokenRules[breaking];
  const from = breaking === undefined ? words.fromMoment(task.step) : words.fromStart;
  return (
    <>
      <h2>{breaking === undefined ? words.titles[aim.kind] : words.titles.broken}</h2>
      {what !== null && <p>{what}</p>}
      {why === null ? (
        <p className="window-note">
          {isShortening(aim) ? words.aboutNeeded[aim.kind](task.step) : `${words.about} ${from}`}
        </p>
      ) : (
        <>
          <p className="window-note">{words.recovers}</p>
          <p className="window-note">{why}</p>
        </>
      )}
      {isReached && 'source' in aim && <p role="status">{words.already[aim.kind]}</p>}
      {searching !== null && <State {...searching} />}
    </>
  );
}

/** What a broken rule does can take a while to find, and is there. The search ends as soon as it has a short run. */
function usualLength(task: SearchTask): Seconds {
  return LENGTHS[brokenIn(task).length === 0 ? 0 : 1];
}

function brokenIn({ breaking, scenario }: SearchTask): readonly BrokenRuleName[] {
  return breaking === null ? (scenario.broken ?? []) : [breaking];
}

/** The rule or property that a run is to break; null if the heading says it all. */
function nameOfAim(aim: Aim, { invariants }: Messages): string | null {
  if ('source' in aim) return aim.source === TWO_LEADERS ? null : aim.source;
  return aim.kind === 'rule' ? `${invariants[aim.rule].title}: ${invariants[aim.rule].statement}` : null;
}

function State(searching: Searching) {
  const { task, state, reports } = searching;
  const found = bestIn(reports);
  return (
    <>
      {state !== 'ended' && <Progress {...searching} />}
      <div role="status">
        {found !== null && <Found task={task} found={found} isOver={state === 'ended'} />}
        {found === null && state === 'ended' && <None {...searching} />}
      </div>
      {!isShortening(task.aim) && <Lengths {...searching} />}
    </>
  );
}

function Progress({ seconds, state, reports }: Searching) {
  const { findRun: words } = useText();
  const spentMs = spentMsOf(reports);
  const all = Object.values(reports);
  const events = all.reduce((sum, report) => sum + report.events, 0);
  const states = all.reduce((sum, report) => sum + report.states, 0);
  const depth = Math.max(0, ...all.map((report) => report.depth));
  const memory = all.reduce((sum, report) => sum + (report.memory ?? 0), 0);
  const said = (state === 'resting' ? words.resting : words.searching)(events, Math.floor(spentMs / 1000));
  return (
    <div className="place-row">
      <progress value={spentMs} max={seconds * 1000} aria-label={said} />
      <p>{said}</p>
      <Button className="button" onClick={() => restSearch(state === 'running')}>
        {state === 'resting' ? words.goOn : words.pause}
      </Button>
      <Button className="button" onClick={endSearch}>
        {words.stop}
      </Button>
      <p className="place-row window-note">
        {spentMs > 0 && <span>{words.pace(Math.round((events * 1000) / spentMs))}</span>}
        {states > 0 && <span>{words.states(states)}</span>}
        {depth > 0 && <span>{words.depth(depth)}</span>}
        {memory > 0 && <span>{words.memory(Math.round(memory / 1e6))}</span>}
      </p>
    </div>
  );
}

/** A longer run is told only when it gets no shorter any more. */
const SHORT = 20;

/** What was found, and the way to see it. */
function Found(props: { readonly task: SearchTask; readonly found: FoundScenario; readonly isOver: boolean }) {
  const { task, found, isOver } = props;
  const text = useText();
  const { findRun: words } = text;
  const button = useRef<HTMLButtonElement>(null);
  const name = (address: number): string => getHostLabel(found.scenario, address);
  useEffect(() => button.current?.focus(), []);
  return (
    <div className="search-found">
      <p className="place-row place-large">
        {isShortening(task.aim)
          ? words.enough(found.length, task.step)
          : words.found(found.length, decisiveText(task.aim, found, name, text))}{' '}
        {!isOver && (task.aim.kind === 'anyRule' && found.harm === undefined ? words.goesOn : words.shorter)}
      </p>
      <Button
        ref={button}
        className="button primary"
        onClick={() => {
          closeRoute();
          openFound(appStore, task, found, branchText(task.aim, found.broken, text));
        }}
      >
        {words.show}
      </Button>
      {(isOver || found.length <= SHORT) && <ToldRun task={task} found={found} />}
      <OtherHarm task={task} found={found} />
    </div>
  );
}

/** What else a broken rule does, in fewer or in more events: a vote that is given twice, or two leaders in one term. */
function OtherHarm({ task, found }: { readonly task: SearchTask; readonly found: FoundScenario }) {
  const { findRun: words, invariants } = useText();
  const falls = isShortening(task.aim) ? [] : brokenIn(task).flatMap((name) => getBrokenRule(name).falls ?? []);
  const others = (Object.keys(invariants) as InvariantName[]).filter(
    (name) => falls.includes(name) && !found.broken.includes(name),
  );
  if (others.length === 0) return null;
  const { actions: _, ...cluster } = found.scenario;
  const known = task.breaking === null ? {} : { known: cluster };
  return (
    <p className="place-row">
      {words.others}{' '}
      {others.map((rule) => (
        <Button
          key={rule}
          className="place-link"
          onClick={() => beginSearch({ ...task, ...known, aim: { kind: 'rule', rule } }, usualLength(task))}
        >
          {invariants[rule].title}
        </Button>
      ))}
    </p>
  );
}

/** Exactly what was tried, and what that does not say. */
function None({ task, reports }: Searching) {
  const text = useText();
  const { findRun: words } = text;
  const { random, exhaustive } = reports;
  const all = exhaustive?.all ?? null;
  return (
    <>
      <p className="place-large">{words.none[isHarmless(task.breaking) ? 'standstill' : task.aim.kind]}</p>
      {random !== undefined && (
        <p className="window-note">
          {words.triedRandom(randomEventsIn(reports), Math.round(random.spentMs / 1000))} {words.noProof}
        </p>
      )}
      {task.breaking !== null && isHarmless(task.breaking) && <p>{words.costs(text.costOf(task.breaking))}</p>}
      {all !== null && <p className="window-note">{triedAllText(all, text)}</p>}
    </>
  );
}

/** How long the search may take. After its end, a length begins it again. */
function Lengths({ task, seconds, state }: Searching) {
  const { findRun: words } = useText();
  const choose = (length: Seconds): void => {
    if (state === 'ended') beginSearch({ ...task, seed: task.seed + 1 }, length);
    else setLength(length);
  };
  return (
    <fieldset className="place-row">
      <legend>{state === 'ended' ? words.again : words.length}</legend>
      {LENGTHS.map((length) => (
        <Button
          key={length}
          className="button"
          aria-pressed={state !== 'ended' && length === seconds}
          onClick={() => choose(length)}
        >
          {words.lengths[length]}
        </Button>
      ))}
    </fieldset>
  );
}
