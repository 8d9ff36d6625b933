import { type ReactNode, useCallback, useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { Button } from '#page/controls/button.tsx';
import { useJob } from '#page/hooks/use-job.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { explainCounterexample } from '../describe/scripted-counterexample.ts';
import { describeExhaustiveCoverage, describeFoundRun, getFoundRunBranchName } from '../describe/search.ts';
import type { PlayedCounterexample } from '../model/played-counterexample.ts';
import { countRandomSearchEvents, findBestFoundScenario, getElapsedSearchMs } from '../state/parallel-search.ts';
import { planScriptSearch, type ScriptSearchPlan } from '../state/script-search.ts';
import type { ScriptSearchRequest } from '../state/script-search-request.ts';
import {
  beginSearch,
  clearSearch,
  getDefaultTimeLimit,
  SEARCH_TIME_LIMITS_SECONDS,
  type SearchSession,
  stopSearch,
  useSearchSession,
} from '../state/search-store.ts';
import { getSearchTexts } from '../texts/index.ts';
import { openFoundRun } from './found-run.tsx';

type Props = FeatureSlotProps['scriptEnd'] & { readonly request: ScriptSearchRequest; readonly onClose: () => void };

/** Searches on from the last line of a script, and offers the lines that it finds. Any other edit ends it. */
export default function ScriptSearch(props: Props) {
  const { text, request, onClose } = props;
  const { findRun } = useFeatureTexts(getSearchTexts);
  const plan = useScriptSearch(request.text);
  const session = useSearchSession();
  const script = session?.script ?? null;

  const isOutdated = text !== request.text && text !== script?.text;
  const isNeedless = request.addsLines && plan !== null && plan.kind !== 'search';
  useEffect(() => {
    if (isOutdated || isNeedless) onClose();
  }, [isOutdated, isNeedless, onClose]);

  if (plan !== null && plan.kind !== 'search')
    return <Panel message={findRun.script[plan.kind](plan.line)} onClose={onClose} />;
  if (plan === null || session?.state !== 'ended') return <Progress session={session} onClose={onClose} />;
  return script === null ? <NoLines session={session} onClose={onClose} /> : <FoundLines {...props} script={script} />;
}

function useScriptSearch(text: string): ScriptSearchPlan | null {
  const startPlanning = useCallback(() => planScriptSearch(text), [text]);
  const plan = useJob(startPlanning, { renderSliceMs: 0, isUrgent: true });

  // Before the paint, so that the plan is never shown with the session of another search.
  useLayoutEffect(() => {
    if (plan?.kind === 'search') beginSearch(plan.task, getDefaultTimeLimit(plan.task));
    return clearSearch;
  }, [plan]);
  return plan;
}

interface PanelProps extends Pick<Props, 'onClose'> {
  readonly message: string;
  readonly action?: readonly [label: string, run: () => void] | undefined;
  readonly children?: ReactNode;
}

function Panel({ message, action, children, onClose }: PanelProps) {
  const { findRun } = useFeatureTexts(getSearchTexts);
  return (
    <section className="script-sheet script-search" aria-label={findRun.alone}>
      <p role="status">{message}</p>
      {children}
      <div className="live-buttons">
        {action !== undefined && (
          <Button variant="secondary" onClick={action[1]}>
            {action[0]}
          </Button>
        )}
        <Button variant="quiet" onClick={onClose}>
          {findRun.script.close}
        </Button>
      </div>
    </section>
  );
}

function Progress({ session, onClose }: Pick<Props, 'onClose'> & { readonly session: SearchSession | null }) {
  const { findRun } = useFeatureTexts(getSearchTexts);
  const isSearching = session?.state === 'running';
  const message = session?.state === 'writing' ? findRun.script.writing : findRun.script.searching;
  const share = isSearching && { value: getElapsedSearchMs(session.reports), max: session.seconds * 1000 };

  return (
    <Panel message={message} action={isSearching ? [findRun.stop, stopSearch] : undefined} onClose={onClose}>
      <progress aria-label={message} {...share} />
    </Panel>
  );
}

function FoundLines({ text, edit, request, script, onClose }: Props & { readonly script: PlayedCounterexample }) {
  const texts = useFeatureTexts(getSearchTexts);
  const messages = texts.findRun.script;
  const found = explainCounterexample(script, texts).lines.filter(({ line }) => line >= script.firstLine);
  const harm = found.flatMap(({ marks }) => marks).find(({ kind }) => kind === 'harm');

  const add = (): void => edit({ text: script.text, line: script.harmLine, playFrom: script.firstLine });
  const undo = (): void => edit({ text: request.text, line: script.firstLine - 1 });
  const addUnasked = useEffectEvent(add);
  useEffect(() => {
    if (request.addsLines) addUnasked();
  }, [request]);

  if (text === script.text) return <Panel message={messages.added} action={[messages.undo, undo]} onClose={onClose} />;
  return (
    <Panel message={messages.offer} action={[messages.add, add]} onClose={onClose}>
      <pre>{found.map((line) => line.text).join('\n')}</pre>
      <p className="counterexample-harm">{harm?.text}</p>
    </Panel>
  );
}

/** Says what was tried, or offers a run that no lines reproduce. */
function NoLines({ session, onClose }: Pick<Props, 'onClose'> & { readonly session: SearchSession }) {
  const texts = useFeatureTexts(getSearchTexts);
  const { findRun, betweenSentences } = texts;
  const { task, reports } = session;
  const found = findBestFoundScenario(reports);

  if (found !== null) {
    const harm = findRun.last.rules(found.broken.map((rule) => texts.invariants[rule].title));
    const show = (): void => {
      onClose();
      openFoundRun(task, found, getFoundRunBranchName(task.aim, found.broken, texts));
    };
    const message =
      describeFoundRun(found.length, task.step, harm, texts) + betweenSentences + findRun.script.unwritable;
    return <Panel message={message} action={[findRun.show, show]} onClose={onClose} />;
  }

  const all = reports.exhaustive?.all ?? null;
  const seconds = Math.round(getElapsedSearchMs(reports) / 1000);
  const tried = findRun.triedRandom(countRandomSearchEvents(reports), seconds);
  const searchAgain = (): void => beginSearch({ ...task, seed: task.seed + 1 }, SEARCH_TIME_LIMITS_SECONDS[1]);
  if (session.wasStopped)
    return <Panel message={findRun.stopped(seconds)} action={[findRun.again, searchAgain]} onClose={onClose} />;

  return (
    <Panel message={findRun.none.anyRule} action={[findRun.again, searchAgain]} onClose={onClose}>
      <p>{[findRun.about, tried, findRun.noProof].join(betweenSentences)}</p>
      {all !== null && <p>{describeExhaustiveCoverage(all, texts)}</p>}
    </Panel>
  );
}
