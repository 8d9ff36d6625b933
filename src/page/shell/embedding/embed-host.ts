import { US_PER_MS, US_PER_SECOND, usToMs } from '#base/time.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { INVARIANTS } from '#engine/safety/invariants.ts';
import { checkCode } from '#scenario/checks/check-code.ts';
import { isScript } from '#scenario/is-script.ts';
import { scheduledActionsFromJson } from '#scenario/json/action-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import type { ScheduledActionJson } from '#scenario/types.ts';
import { getPageSignal, onPageEnd } from '#scheduler/page-lifetime.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { getTexts } from '#texts/index.ts';
import { isActionRefusal } from '#timeline/changes.ts';
import { openScenarioFile } from '../../sharing/open-file.ts';
import { waitForSeekToFinish } from '../../store/change-place.ts';
import { currentTimeline, isEmbedded } from '../../store/selectors.ts';
import { appStore } from '../../store/store.ts';

/** A message from the embedding page (docs/guides/embedding.md), sent by src/package/element.ts. */
interface HostCommand {
  readonly raftlight: 'open' | 'play' | 'pause' | 'seek' | 'act' | 'controls';
  readonly text?: unknown;
  /** True for the iframe's initial scenario. If that fails to open, the iframe has nothing to show. */
  readonly isFirst?: unknown;
  readonly step?: unknown;
  readonly ms?: unknown;
  readonly action?: unknown;
  readonly shown?: unknown;
}

/** Maximum distance of a seek beyond the simulated part of the run, since the gap is simulated right away. */
const MAX_SEEK_AHEAD_US = 600 * US_PER_SECOND;

/** In an iframe, runs the commands of the embedding page and reports the current moment to it. */
export function listenToEmbeddingPage(): void {
  if (window.parent === window) return;

  const post = (type: string, payload: object = {}): void => {
    window.parent.postMessage({ raftlight: type, ...payload }, '*');
  };
  const { firstVisit, notice } = appStore.getState();
  if (firstVisit || !isEmbedded(appStore.getState())) return post('refused', { message: notice?.text });

  // Run commands sequentially, because a seek needs the preceding open to have finished.
  let last = Promise.resolve();
  const onMessage = ({ source, data }: MessageEvent<unknown>): void => {
    if (source !== window.parent || typeof data !== 'object' || data === null || !('raftlight' in data)) return;
    last = last.then(async () => {
      const message = await runHostCommand(data as HostCommand).catch(String);
      if (message !== null) post((data as HostCommand).isFirst === true ? 'refused' : 'problem', { message });
      await waitForSeekToFinish(appStore);
    });
  };
  addEventListener('message', onMessage, { signal: getPageSignal() });

  let reported = { timeline: currentTimeline(appStore.getState()), step: -1, playing: false };
  const reportMoment = (): void => {
    const state = appStore.getState();
    const { playing, cursor } = state;
    const timeline = currentTimeline(state);
    const isSameRun = timeline === reported.timeline;
    if (isSameRun && cursor.step === reported.step && playing === reported.playing) return;
    const from = isSameRun ? reported.step : -1;
    reported = { timeline, step: cursor.step, playing };
    post('moment', { step: cursor.step, ms: usToMs(cursor.atUs), playing });
    for (const { invariant, step, atUs, servers } of timeline.violations) {
      if (step <= from || step > cursor.step) continue;
      const { title } = INVARIANTS[invariant];
      post('violation', { rule: invariant, title, step, ms: usToMs(atUs), servers: servers.map(formatAddress) });
    }
  };

  onPageEnd(appStore.subscribe(reportMoment));
  post('ready');
  reportMoment();
}

/** Runs a command. Returns an error message, or null on success. */
async function runHostCommand({ raftlight, text, step, ms, action, shown }: HostCommand): Promise<string | null> {
  const state = appStore.getState();
  switch (raftlight) {
    case 'open': {
      if (typeof text !== 'string') return 'open() expects a scenario, as an object or as the text of a file.';
      const opening = await openScenarioFile(new File([text], isScript(text) ? 'script.raft' : 'scenario.json'));
      return opening.kind === 'problem' ? opening.message : null;
    }
    case 'play':
      state.play();
      return null;
    case 'pause':
      state.pause();
      return null;
    case 'seek':
      if (Number.isSafeInteger(step) && (step as number) >= 0) state.openAt(step as number, 0);
      else if (
        typeof ms === 'number' &&
        ms >= 0 &&
        ms * US_PER_MS <= currentTimeline(state).endUs + MAX_SEEK_AHEAD_US
      ) {
        state.seekTime(Math.round(ms * US_PER_MS));
      } else return 'A moment is { step } or { ms }, at most ten minutes after what was played.';
      return null;
    case 'controls':
      document.documentElement.classList.toggle('without-controls', shown === false);
      return null;
    case 'act': {
      const placed = { ...(action as object), at: 0 } as ScheduledActionJson;
      const checked = checkCode(parseScenario({ ...state.scenario, actions: [placed] }));
      if (!checked.ok) return checked.error.map(formatScenarioProblem).join('\n');
      state.applyActions(...scheduledActionsFromJson(placed).map((scheduled) => scheduled.action));
      return describeRefusal();
    }
  }
}

/** Returns why the last action had no effect, or null if it had one. */
function describeRefusal(): string | null {
  const { cursor, language, scenario } = appStore.getState();
  const refusal = currentTimeline(appStore.getState()).eventsOf(cursor.step).find(isActionRefusal);
  if (refusal === undefined) return null;
  return describeEvent(refusal, getHostNamer(scenario), getTexts(language), null).sentence;
}
