import { listRaftStates } from '../../engine/cluster/hosts.ts';
import { NO_MAJORITIES } from '../../run/majorities/majorities.ts';
import { deriveMomentView } from '../../run/moment/moment-view.ts';
import { NO_TRAIL } from '../../run/story/trail.ts';
import { buildSpaceTimeFigure } from './diagram.ts';
import { drawLogs, flattenLogsDrawing } from './logs.ts';
import type { Figure } from './mark.ts';
import { createTableLayers } from './moment-layers.ts';
import type { FigureInput } from './subject.ts';

const MAX_TABLE_WIDTH = 680;
const BOTTOM_MARGIN = 8;
/** The names to the left of a diagram's time axis. */
const LANE_NAMES_WIDTH = 56;

/** Draws what explains the harm of a counterexample: the lease behind a stale read, or else the server table. */
export function buildHarmFigure(subject: FigureInput, maxWidth: number): Figure {
  const { timeline, step, text } = subject;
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
  const options = { ...subject, world, fullestWorld: world, tallies, history, columns, isWhole: true, omitsKey: true };
  const table = drawLogs(options, { width, height: Infinity });
  return { title: text.logs.grid, width, height: table.grid.height + BOTTOM_MARGIN, marks: flattenLogsDrawing(table) };
}
