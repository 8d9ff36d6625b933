import { weakMemoize } from '#base/memoize.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { getCurrentNamer } from '#page/store/texts.ts';
import type { AppState, BreakpointTrigger } from '#page/store/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { LineTarget, UncheckedSteps } from '#timeline/line-target.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { describeGaps, formatCode, getLineComment } from '../describe/code-lines.ts';
import { listGaps } from '../model/gaps.ts';
import { getFunctionName, getListing, type Listing } from '../model/listing.ts';
import { findLineHits, LINE_BATCH_SIZE, LineScan } from '../model/paths/line-scan.ts';
import { LISTED_SWITCHES } from '../model/source/switches.ts';
import { getListingTexts } from '../texts/listing.ts';

/** Why the page shows Raft's own listing, without paths, diffs and line breakpoints. Null if it shows the run's. */
export function findConcealment(state: AppState): 'secret' | 'question' | 'exercise' | 'otherProgram' | null {
  const { secret, recorded } = currentTimeline(state).spec;
  if (recorded !== undefined || isSmallProtocol(state.scenario)) return 'otherProgram';
  if (secret === true) return 'secret';
  if (state.source.asksForRule === true) return 'exercise';
  return isAwaitingAnswer(state) ? 'question' : null;
}

/** Creates the trigger of a breakpoint in the listing's margin. */
export function createLineTrigger(line: LineTarget): BreakpointTrigger {
  const getScan = weakMemoize((timeline: Timeline) => new LineScan(timeline, line));

  return {
    stored: { line },
    batchSize: LINE_BATCH_SIZE,
    getScan,
    findHits: (timeline, from, to, unchecked) => findLineHits(timeline, line, from, to, unchecked).hits,
    describeUnchecked,
    getLabel: (state) => formatLineTarget(line, state),

    describeHit: (state) => {
      const server = currentTimeline(state).index.server(state.cursor.step) ?? 0;
      return getListingTexts(state.language).listing.ranOn(getCurrentNamer(state)(server));
    },

    findReasonIfOff: (state) => {
      const concealment = findConcealment(state);
      return concealment === null ? null : getListingTexts(state.language).listing.concealed[concealment];
    },

    findCaveat: (state) => {
      const { listing } = getListingTexts(state.language);
      const { hits, unjudged } = getScan(currentTimeline(state));
      // A single server may have a switch of its own, and so run a line that the others lack.
      const isMissing = hits.length === 0 && !hasLine(getRunListing(state), line.id);
      if (isMissing) return listing.notInRun;
      return unjudged > 0 ? listing.unjudged(unjudged) : null;
    },
  };
}

const PIPELINE_SWITCHES = ['pipelining', 'maxInFlight'];

function describeUnchecked(unchecked: UncheckedSteps, state: AppState): string {
  const texts = getListingTexts(state.language);
  // Custom rules, overrides and pipelining have paths.
  const gaps = listGaps(currentTimeline(state).spec).filter((gap) =>
    gap.kind === 'switch'
      ? !PIPELINE_SWITCHES.includes(gap.name)
      : gap.kind !== 'customRule' && gap.kind !== 'overrides',
  );
  const reason = [...unchecked.values()].find((each) => each !== 'byHand') ?? 'byHand';

  const why = gaps.length > 0 && reason !== 'byHand' ? describeGaps(gaps, texts) : texts.listing.noPath[reason];
  return texts.listing.noHitAmongChecked(unchecked.size, why);
}

function getRunListing(state: AppState): Listing {
  const { spec } = currentTimeline(state);
  return getListing(spec.raft, findConcealment(state) === null ? spec : undefined);
}

function hasLine({ lines }: Listing, id: string): boolean {
  return lines.some((line) => line.id === id && line.removedBy === undefined);
}

const ALL_SWITCHES = Object.fromEntries(LISTED_SWITCHES.map((name) => [name, true]));

/** Names a breakpoint's line. A breakpoint outlives its run, so its line may belong to a switch that is off. */
function formatLineTarget({ id, servers }: LineTarget, state: AppState): string {
  const listing = [getRunListing(state), getListing({}), getListing(ALL_SWITCHES)].find((each) => hasLine(each, id));
  const line = listing?.lines.find((each) => each.id === id && each.removedBy === undefined);
  if (listing === undefined || line === undefined) return id;

  const name = getCurrentNamer(state);
  const comment = getLineComment(line, getListingTexts(state.language));
  const parts = [formatCode(line, state.scenario.rules).replace(/:$/, '')];
  if (line.depth > 0) parts.unshift(`${getFunctionName(listing, id)}:`);
  if (comment !== undefined) parts.push(`# ${comment}`);
  if (servers.length > 0) parts.push(`(${servers.map((server) => name(server)).join(', ')})`);
  return parts.join(' ');
}
