import { type AsyncJob, type Job, withProgress } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import { findUnusedLinkInput, withoutSecrets } from '#scenario/checks/unused-input.ts';
import { getMismatchCause, type PageLink, parseLinkIncrementally } from '#scenario/links/link.ts';
import type { LinkProblem } from '#scenario/links/mangled-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { summarizeUnusedInput } from '#texts/describe/problems.ts';
import { getTexts, matchLanguageTag } from '#texts/index.ts';
import { loadTextsForLanguage } from '#texts/protocols/load.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import { toPlace } from '../store/place.ts';
import { MAX_SYNC_SEEK_STEPS } from '../store/playback/look-ahead.ts';
import type { AppState, Place } from '../store/types.ts';
import { readParts } from './link-fields.ts';
import type { LinkParts, ReadContext } from './link-parts.ts';
import { findNearbyCursor, type LinkGoal } from './link-position.ts';
import type { LinkFailure, LinkFlaw } from './link-result.ts';
import { type LinkedRun, readRun } from './link-run.ts';
import { hideSecretRules } from './secret-rules.ts';

/** Turns a link into a place. Nothing here changes the page: open-link.ts does that. */

/** What a link asks of the whole page, even if its run cannot be opened. */
type LinkSettings = Pick<AppState, 'linkOptions'> & Partial<Pick<AppState, 'language' | 'languageOfLink'>>;

export interface LinkReading {
  readonly place: Place;
  readonly settings: LinkSettings;
  readonly plays: boolean;
  readonly flaws: readonly LinkFlaw[];
  /** Further sentences for the notice. */
  readonly remarks: readonly string[];
  /** What the readers have scheduled with `afterOpen`. */
  readonly effects: readonly (() => unknown)[];
  /**
   * Set if the moment is too far to wait for. The place is then at its start. Once the page has reached the goal, `finish`
   * reads the rest of the link into the place that it shows.
   */
  readonly deferred?: {
    readonly goal: LinkGoal;
    readonly finish: (reached: Place) => AsyncJob<LinkReading, undefined>;
  };
}

interface UnreadableLink {
  readonly failure: LinkFailure;
  readonly settings?: LinkSettings;
}

export function toUnreadable(problem: LinkProblem): Result<never, UnreadableLink> {
  if (problem.kind === 'scenario') return fail({ failure: { kind: 'problem', message: problem.message } });
  return fail({ failure: { kind: 'badLink', problem } });
}

/** Reads a URL hash for the page that `before` describes. Yields its progress from 0 to 1 wherever that is known. */
export async function* readLink(
  hash: string,
  before: AppState,
): AsyncJob<Result<LinkReading, UnreadableLink>, number | undefined> {
  const parsed = yield* parseLinkIncrementally(hash, deflateCompression);
  if (!parsed.ok) return toUnreadable(parsed.error);
  // Parsing, simulating and hashing are each slow for a large scenario.
  yield;

  const link = hideSecretRules(parsed.value, getTexts(before.language).shell.branchName);
  if (link.kind === 'home') return fail({ failure: { kind: 'home' } });

  const { view } = link;
  const language = matchLanguageTag(view.language ?? '');
  const settings: LinkSettings =
    language === null ? { linkOptions: view } : { linkOptions: view, language, languageOfLink: true };
  const page = { ...before, ...settings };
  if (page.language !== before.language) await loadTextsForLanguage(page.language);

  const { context, findings } = createContext(link, page);
  const read = yield* readRun(link, context);
  if (!read.ok) return fail({ failure: { kind: 'problem', message: read.error }, settings });
  // A small protocol brings texts of its own.
  if (page.language !== before.language) await loadTextsForLanguage(page.language);

  const run = read.value;
  const start = run?.place ?? toPlace(page, page.cursor);
  const unused = withoutSecrets(findUnusedLinkInput(start.scenario, view, context.request), start.scenario);
  context.remark(summarizeUnusedInput(unused, getTexts(page.language)));

  const toReading = (place: Place): LinkReading => ({ place, settings, plays: run?.plays === true, ...findings });
  if (run === null) return ok(toReading(await offerToFeatures(start, context)));

  async function* finish(reached: Place, { place, expected }: LinkedRun): AsyncJob<LinkReading, undefined> {
    if (expected !== undefined && (yield* differs(getCurrentBranch(place).timeline, expected)))
      context.report({ kind: 'differs', step: expected.step, cause: context.cause });

    const whole = yield* readParts(reached, getIntactParts(link, context), context);
    // A task or an exercise replaces the link's run by its own, and the conversation goes with it.
    const { notes, sharedMoment } = whole;
    return toReading({ ...(await offerToFeatures(whole, context)), notes, sharedMoment });
  }

  const { goal } = run;
  if (goal === null) return ok(yield* finish(start, run));

  const cursor = findNearbyCursor({ ...page, ...start }, goal);
  if (cursor === null)
    return ok({ ...toReading(start), deferred: { goal, finish: (reached) => finish(reached, run) } });
  yield;
  return ok(yield* finish({ ...start, cursor }, run));
}

/** Returns a context, and the lists in which it collects what the readers hand to it. */
function createContext(link: PageLink, page: AppState) {
  const flaws: LinkFlaw[] = [];
  const remarks: string[] = [];
  const effects: (() => unknown)[] = [];
  const context: ReadContext = {
    page,
    request: link.kind === 'written' ? link.request : null,
    cause: getMismatchCause(link),
    report: (flaw) => flaws.push(flaw),
    remark: (message) => {
      if (message !== null && message !== '') remarks.push(message);
    },
    afterOpen: (effect) => effects.push(effect),
  };
  return { context, findings: { flaws, remarks, effects } };
}

/** Reports the parts that are damaged, and leaves them out. */
function getIntactParts({ details, notes, runs, debug, screen }: PageLink, { report }: ReadContext): LinkParts {
  if (notes === 'damaged') report({ kind: 'badNotes' });
  if (runs === 'damaged') report({ kind: 'badRuns' });
  if ([details, debug, screen].includes('damaged')) report({ kind: 'badScreen' });

  const ifIntact = <Part>(part: Part | 'damaged'): Part | undefined => (part === 'damaged' ? undefined : part);
  return {
    details: ifIntact(details),
    notes: ifIntact(notes),
    runs: ifIntact(runs),
    debug: ifIntact(debug),
    screen: ifIntact(screen),
  };
}

async function offerToFeatures(start: Place, context: ReadContext): Promise<Place> {
  let place = start;
  for (const { openLink } of getFeatures()) place = (await openLink?.(place, context)) ?? place;
  return place;
}

/** Whether the state after a step is another than the sender's. */
function* differs(timeline: Timeline, expected: NonNullable<LinkedRun['expected']>): Job<boolean, undefined> {
  const { step, fingerprint } = expected;
  if (fingerprint === '') return false;

  // A handwritten moment may lie before the step.
  if (step <= timeline.steps + MAX_SYNC_SEEK_STEPS) timeline.extendTo({ steps: step });
  // The user has cancelled the seek, or the run has hit its size limit, which is reported separately.
  if (step > timeline.steps) return !timeline.isFull && timeline.nextAtUs === Infinity;

  const hash = yield* withProgress(stateHashIncrementally(timeline.worldAt(step)), () => undefined);
  return !hash.startsWith(fingerprint);
}
