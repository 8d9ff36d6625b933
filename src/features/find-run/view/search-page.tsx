import { useCallback, useEffect, useState } from 'react';
import { type BrokenRuleName, getBrokenRule, preservesLiveness } from '#engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { openQueryList } from '#page/layout/panes.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useResultLink } from '#page/sharing/route-link.ts';
import { UnknownPageNotice } from '#page/sharing/unknown-page-notice.tsx';
import { InheritedRunNote } from '#page/shell/inherited-run-note.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeRoute } from '#page/store/view/route.ts';
import { createGoalChecker } from '#scenario/conditions/goal.ts';
import { getHostLabel, isSmallProtocol } from '#scenario/types.ts';
import { describeBrokenRuleCost } from '#texts/describe/violations.ts';
import {
  describeDecisiveEvent,
  describeExhaustiveCoverage,
  describeFoundRun,
  describeFoundScript,
  getFoundRunBranchName,
  TWO_LEADERS_PROPERTY,
} from '../describe/search.ts';
import { continuesScript, seeksViolation } from '../found-script.ts';
import { affectsLivenessOnly } from '../model/methods.ts';
import { countRandomSearchEvents, findBestFoundScenario, getElapsedSearchMs } from '../state/parallel-search.ts';
import {
  beginSearch,
  clearSearch,
  createSearchTask,
  getDefaultTimeLimit,
  isSearching,
  listBrokenRules,
  requestSearch,
  resumeOrBeginSearch,
  SEARCH_TIME_LIMITS_SECONDS,
  type SearchPageRequest,
  type SearchSession,
  type SearchTimeLimitSeconds,
  setSearchPaused,
  setSearchTimeLimit,
  stopSearch,
  useSearchSession,
} from '../state/search-store.ts';
import { type FoundScenario, isMinimizationObjective, type SearchObjective } from '../state/task.ts';
import { getSearchTexts, type SearchTexts } from '../texts/index.ts';
import { buildSearchResultHash, FoundRunStory, FoundScript, openFoundRun, toFoundScene } from './found-run.tsx';
import { RunButtons } from './run-buttons.tsx';

/** Shows the search next to the experiments or on a page of its own. */
export default function SearchPage({ part }: FeatureSlotProps['experiment']) {
  const { findRun: messages } = useFeatureTexts(getSearchTexts);
  const request = useAppState((state) => state.searchRequest);
  const search = request !== undefined && <SearchPanel key={JSON.stringify(request)} {...request} />;

  return part === '' ? (
    <section className="pane place-box">
      <ObjectiveList />
      {search}
    </section>
  ) : (
    <section>
      {part !== 'search' && <UnknownPageNotice part={part} />}
      <RoutePageHeader title={messages.alone} />
      <div className="place-sides">
        <div className="pane place-box">{search || <Examples />}</div>
        <div className="pane place-box">
          <ObjectiveList />
        </div>
      </div>
    </section>
  );
}

/** Well-known mistakes that make Raft unsafe. */
const EXAMPLE_MISTAKES = [
  'voteTwice',
  'longerLogWins',
  'skipConsistencyCheck',
  'commitOldTerm',
] as const satisfies readonly BrokenRuleName[];

/** What the page shows before the first search. */
function Examples() {
  const { findRun: messages, brokenRules } = useFeatureTexts(getSearchTexts);
  return (
    <>
      <p>{messages.about}</p>
      <h2>{messages.examples}</h2>
      <ul className="place-list">
        {EXAMPLE_MISTAKES.map((breaking) => (
          <li key={breaking}>
            <Button onClick={() => requestSearch({ aim: { kind: 'anyRule' }, breaking })}>
              {brokenRules[breaking]}
              <span className="place-verb">{messages.buttonShort}</span>
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}

/**
 * Lists what can be searched for. Runs of the small protocols or of edited code cannot be searched, but a new cluster
 * with a broken rule can.
 */
function ObjectiveList() {
  const { findRun: messages, brokenRules } = useFeatureTexts(getSearchTexts);
  const request = useAppState((state) => state.searchRequest);
  const isRaft = useAppState(({ scenario }) => !isSmallProtocol(scenario) && scenario.code === undefined);
  const hasBegun = useAppState(({ cursor }) => cursor.step > 0);

  const aims: readonly (readonly [string, SearchObjective])[] = [
    [messages.aims.twoLeaders, { kind: 'sometimes', source: TWO_LEADERS_PROPERTY }],
    [messages.aims.lostEntry, { kind: 'rule', rule: 'committedStays' }],
    [messages.aims.anyRule, { kind: 'anyRule' }],
    [messages.aims.state, { kind: 'state' }],
    [messages.aims.event, { kind: 'event' }],
  ];
  const rules = Object.entries({ '': messages.chooseRule, ...brokenRules }).map(([value, label]) => ({ value, label }));
  const breakRule = (name: string): void =>
    requestSearch(name === '' ? undefined : { aim: { kind: 'anyRule' }, breaking: name as BrokenRuleName });

  return (
    <div>
      <h2>{messages.heading}</h2>
      <ul className="place-list" hidden={!isRaft}>
        {aims.map(([label, aim]) => (
          <li key={label} hidden={isMinimizationObjective(aim) && !hasBegun}>
            <Button
              aria-current={JSON.stringify(request) === JSON.stringify({ aim })}
              onClick={() => requestSearch({ aim })}
            >
              {label}
            </Button>
          </li>
        ))}
        <li>
          <Button
            onClick={() => {
              closeRoute();
              openQueryList('properties');
            }}
          >
            {messages.aims.own}
          </Button>
        </li>
      </ul>
      <SelectField label={messages.breakRule} value={request?.breaking ?? ''} options={rules} onChange={breakRule} />
    </div>
  );
}

/** Runs a search for a violation, or for the shortest run to the current position, and shows its state. */
function SearchPanel({ aim, breaking }: SearchPageRequest) {
  const texts = useFeatureTexts(getSearchTexts);
  const { findRun: messages } = texts;
  const [task] = useState(() => createSearchTask(appStore.getState(), aim, breaking ?? null));
  const [isReached] = useState(() => {
    const world = currentTimeline(appStore.getState()).worldAt(task.step);
    return (
      breaking === undefined && !isMinimizationObjective(task.aim) && createGoalChecker(task.aim).isReachedAt(world)
    );
  });

  const why = breaking !== undefined && preservesLiveness(breaking) ? messages.whyRecovers[breaking] : null;
  const isNeeded = !isReached && why === null;
  useEffect(() => {
    if (isNeeded) resumeOrBeginSearch(task);
    else clearSearch();
    return stopSearch;
  }, [task, isNeeded]);
  const session = useSearchSession();

  const what = breaking === undefined ? describeObjective(aim, texts) : texts.brokenRules[breaking];
  const isRewritten = Boolean(session?.script) && !continuesScript(task);
  const from = breaking === undefined ? messages.fromMoment(task.step) : messages.fromStart;
  return (
    <>
      <h2>{breaking === undefined ? messages.titles[aim.kind] : messages.titles.broken}</h2>
      {what !== null && <p>{what}</p>}
      {breaking === undefined && !isRewritten && <InheritedRunNote />}
      {breaking === undefined && isRewritten && <p className="window-note">{messages.script.fromStart}</p>}
      {why === null ? (
        <p className="window-note" hidden={Boolean(session?.script)}>
          {isMinimizationObjective(aim) ? messages.aboutNeeded[aim.kind](task.step) : `${messages.about} ${from}`}
        </p>
      ) : (
        <>
          <p className="window-note">{messages.recovers}</p>
          <p className="window-note">{why}</p>
        </>
      )}
      {isReached && 'source' in aim && <p role="status">{messages.already[aim.kind]}</p>}
      {session !== null && <SearchStatus {...session} />}
    </>
  );
}

/** Describes the invariant or property to violate. Null if the heading is sufficient. */
function describeObjective(aim: SearchObjective, { invariants }: SearchTexts): string | null {
  if ('source' in aim) return aim.source === TWO_LEADERS_PROPERTY ? null : aim.source;
  return aim.kind === 'rule' ? `${invariants[aim.rule].title}: ${invariants[aim.rule].statement}` : null;
}

function SearchStatus(session: SearchSession) {
  const { task, state, reports, script } = session;
  const found = findBestFoundScenario(reports);
  const isTold = state === 'ended' || (!seeksViolation(task) && (found?.length ?? 0) <= MAX_PREVIEW_LENGTH);
  const told = isTold ? found : null;
  useResultLink(useCallback(() => buildSearchResultHash(task, told, script), [task, told, script]));

  return (
    <>
      {isSearching(session) && <SearchProgressBar {...session} />}
      <div role="status">
        {found !== null && <FoundResult session={session} found={found} />}
        {found === null && state === 'ended' && <NothingFound {...session} />}
      </div>
      {script !== null && <FoundScript script={script} />}
      {script === null && told !== null && <FoundRunStory task={task} found={told} />}
      {found !== null && <OtherViolationLinks task={task} found={found} script={script} />}
      {!isMinimizationObjective(task.aim) && <TimeLimitPicker {...session} />}
    </>
  );
}

function SearchProgressBar({ seconds, state, reports }: SearchSession) {
  const { findRun: messages } = useFeatureTexts(getSearchTexts);

  const spentMs = getElapsedSearchMs(reports);
  const all = Object.values(reports);
  const events = all.reduce((sum, report) => sum + report.events, 0);
  const states = all.reduce((sum, report) => sum + report.states, 0);
  const depth = Math.max(0, ...all.map((report) => report.depth));
  const memory = all.reduce((sum, report) => sum + (report.memory ?? 0), 0);
  const status = (state === 'resting' ? messages.resting : messages.searching)(events, Math.floor(spentMs / 1000));

  return (
    <div className="place-row">
      <progress value={spentMs} max={seconds * 1000} aria-label={status} />
      <p>{status}</p>
      <Button variant="secondary" onClick={() => setSearchPaused(state === 'running')}>
        {state === 'resting' ? messages.goOn : messages.pause}
      </Button>
      <Button variant="secondary" onClick={stopSearch}>
        {messages.stop}
      </Button>
      <p className="place-row window-note">
        {spentMs > 0 && <span>{messages.pace(Math.round((events * 1000) / spentMs))}</span>}
        {states > 0 && <span>{messages.states(states)}</span>}
        {depth > 0 && <span>{messages.depth(depth)}</span>}
        {memory > 0 && <span>{messages.memory(Math.round(memory / 1e6))}</span>}
      </p>
    </div>
  );
}

/** A run with more events than this, or one that may become a script, is told only after the search has ended. */
const MAX_PREVIEW_LENGTH = 20;

function describeFound({ task, state, script }: SearchSession, found: FoundScenario, texts: SearchTexts): string {
  const { findRun: messages, betweenSentences } = texts;
  if (script !== null) return describeFoundScript(script, continuesScript(task), texts);
  if (state === 'writing') return messages.script.writing;

  const name = (address: number): string => getHostLabel(found.scenario, address);
  const forkStep = task.breaking === null ? task.step : 0;
  const result = isMinimizationObjective(task.aim)
    ? messages.enough(found.length, task.step)
    : describeFoundRun(found.length, forkStep, describeDecisiveEvent(task.aim, found, name, texts), texts);
  if (state === 'ended') return result;

  const seeksHarm = task.aim.kind === 'anyRule' && found.harm === undefined;
  return result + betweenSentences + (seeksHarm ? messages.goesOn : messages.shorter);
}

/** Shows the found run and a button to open it. */
function FoundResult({ session, found }: { readonly session: SearchSession; readonly found: FoundScenario }) {
  const { task, script } = session;
  const texts = useFeatureTexts(getSearchTexts);
  const focus = useCallback((button: HTMLButtonElement | null) => focusInSight(button), []);
  // The script may end at an earlier violation than the run that it was written from.
  const violated = script === null || script.invariant === null ? found.broken : [script.invariant];
  const name = getFoundRunBranchName(task.aim, violated, texts);
  const title = task.breaking === null ? name : texts.brokenRules[task.breaking];

  const open = (): void => openFoundRun(task, found, name);

  return (
    <div className="search-found">
      <p className="place-row place-large">{describeFound(session, found, texts)}</p>
      {session.wasStopped && <p className="window-note">{texts.findRun.stoppedAfterFinding}</p>}
      {script === null ? (
        <div className="place-row">
          <Button ref={focus} variant="primary" onClick={open}>
            {texts.findRun.show}
          </Button>
          <FeatureSlot
            at="counterexample"
            className="button"
            getScenario={() => ({ ...toFoundScene(task.aim, found).scenario, title })}
          />
        </div>
      ) : (
        <RunButtons scenario={{ title, ...script.own.script.scenario }} playRef={focus} />
      )}
    </div>
  );
}

/** Offers searches for the other invariants that the broken rule can violate. */
function OtherViolationLinks(props: Pick<SearchSession, 'task' | 'script'> & { readonly found: FoundScenario }) {
  const { task, found, script } = props;
  const shown = script === null ? found.broken : [script.invariant];
  const { findRun: messages, invariants } = useFeatureTexts(getSearchTexts);
  const violable = isMinimizationObjective(task.aim)
    ? []
    : listBrokenRules(task).flatMap((name) => getBrokenRule(name).falls ?? []);
  const others = (Object.keys(invariants) as InvariantName[]).filter(
    (name) => violable.includes(name) && !shown.includes(name),
  );
  if (others.length === 0) return null;

  const { actions: _, ...cluster } = found.scenario;
  const known = task.breaking === null ? {} : { known: cluster };
  return (
    <p className="place-row">
      {messages.others}{' '}
      {others.map((rule) => (
        <Button
          key={rule}
          variant="quiet"
          onClick={() => beginSearch({ ...task, ...known, aim: { kind: 'rule', rule } }, getDefaultTimeLimit(task))}
        >
          {invariants[rule].title}
        </Button>
      ))}
    </p>
  );
}

/** States exactly what was searched, and that finding nothing is no proof. */
function NothingFound({ task, reports, wasStopped }: SearchSession) {
  const texts = useFeatureTexts(getSearchTexts);
  const { findRun: messages } = texts;
  const { random, exhaustive } = reports;
  const all = exhaustive?.all ?? null;
  if (wasStopped)
    return <p className="place-large">{messages.stopped(Math.floor(getElapsedSearchMs(reports) / 1000))}</p>;

  return (
    <>
      <p className="place-large">{messages.none[affectsLivenessOnly(task.breaking) ? 'standstill' : task.aim.kind]}</p>
      {random !== undefined && (
        <p className="window-note">
          {messages.triedRandom(countRandomSearchEvents(reports), Math.round(random.spentMs / 1000))} {messages.noProof}
        </p>
      )}
      {task.breaking !== null && affectsLivenessOnly(task.breaking) && (
        <p>{messages.costs(describeBrokenRuleCost(task.breaking, texts))}</p>
      )}
      {all !== null && <p className="window-note">{describeExhaustiveCoverage(all, texts)}</p>}
    </>
  );
}

/** Selects the search's time limit. After the search has ended, selecting one restarts it. */
function TimeLimitPicker(session: SearchSession) {
  const { task, seconds } = session;
  const isOver = !isSearching(session);
  const { findRun: messages } = useFeatureTexts(getSearchTexts);

  const choose = (length: SearchTimeLimitSeconds): void => {
    if (isOver) beginSearch({ ...task, seed: task.seed + 1 }, length);
    else setSearchTimeLimit(length);
  };

  return (
    <fieldset className="place-row">
      <legend>{isOver ? messages.again : messages.length}</legend>
      {SEARCH_TIME_LIMITS_SECONDS.map((length) => (
        <Button
          key={length}
          variant="secondary"
          aria-pressed={!isOver && length === seconds}
          onClick={() => choose(length)}
        >
          {messages.lengths[length]}
        </Button>
      ))}
    </fieldset>
  );
}
