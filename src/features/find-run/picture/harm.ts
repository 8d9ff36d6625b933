import { NO_MAJORITIES } from '#analysis/majorities/majorities.ts';
import type { Majorities } from '#analysis/majorities/types.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { compareLastEntries } from '#picture/logs/log-comparison.ts';
import { type ComparisonLayer, createComparisonLayer } from '#picture/logs/log-relation.ts';
import { drawLogs, flattenLogsDrawing } from '#picture/logs/logs.ts';
import type { Figure } from '#picture/marks/mark.ts';
import { createTableLayers } from '#picture/moment-layers.ts';
import { buildSpaceTimeFigure } from '#picture/space-time/diagram.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { Server } from '#raft/server.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { NO_TRAIL } from '#story/trail.ts';

const MAX_TABLE_WIDTH = 680;
const BOTTOM_MARGIN = 8;
/** The names to the left of a diagram's time axis. */
const LANE_NAMES_WIDTH = 56;

/** Draws what explains the harm of a counterexample: the lease behind a stale read, or else the server table. */
export function buildHarmFigure(subject: FigureInput, maxWidth: number): Figure {
  const { timeline, step, texts } = subject;
  const violated = timeline.violations.filter((each) => each.step <= step).map(({ invariant }) => invariant);
  const view = deriveMomentView({ ...subject, topic: { kind: 'run' }, omitsPossible: true });
  const { majorities } = view;
  const hasBrokenPair = majorities.pair?.isBroken === true;

  const isAboutLease = timeline.spec.raft.reads === 'lease' && violated.includes('linearizability');
  if (isAboutLease && !hasBrokenPair)
    return buildSpaceTimeFigure({ ...subject, keptMessages: [], room: maxWidth - LANE_NAMES_WIDTH });

  // Without a leader, the election that is still open shows which votes are missing.
  const world = timeline.worldAt(step);
  const servers = listRaftStates(world);
  const isElecting = servers.some(({ role }) => role === 'candidate');
  const shown =
    hasBrokenPair || (isElecting && majorities.tallies.every(({ status }) => status !== 'succeeded'))
      ? majorities
      : NO_MAJORITIES;
  const { tallies, history } = createTableLayers({ ...view, majorities: shown, trail: NO_TRAIL }, subject);

  const isAboutData = !hasBrokenPair && violated.length > 0 && servers.some(({ lastApplied }) => lastApplied > 0);
  // Only the terms tell a deposed leader from a second leader of the same term.
  const hasSeveralLeaders = servers.filter(({ role }) => role === 'leader').length > 1;
  const columns = {
    role: !isAboutData,
    term: hasBrokenPair ? hasSeveralLeaders : !isAboutData,
    votedFor: false,
    state: isAboutData,
    sessions: isAboutData && timeline.spec.raft.sessions === 'sessions',
  };
  const width = Math.min(maxWidth, MAX_TABLE_WIDTH);
  const options = { ...subject, world, fullestWorld: world, tallies, history, columns, isWhole: true };
  const table = drawLogs(
    { ...options, comparison: findIgnoredComparison(shown, servers, subject) },
    { width, height: Infinity },
  );
  return { title: texts.logs.grid, width, height: table.grid.height + BOTTOM_MARGIN, marks: flattenLogsDrawing(table) };
}

/** Returns the comparison of logs by which a voter should have refused the winner, if their logs still show it. */
function findIgnoredComparison(
  { pair, tallies }: Majorities,
  servers: readonly Server[],
  { name, texts }: FigureInput,
): ComparisonLayer | undefined {
  if (pair?.kind !== 'votedDespiteEntry') return undefined;

  const winner = servers.find(({ id }) => id === tallies[1]?.server);
  const voter = servers.find(({ id }) => id === pair.decisive[0]);
  if (winner === undefined || voter === undefined || isAtLeastAsUpToDate(winner.log, voter.log)) return undefined;
  return createComparisonLayer(compareLastEntries(winner, voter, name, texts));
}
