import { listCounted, tallyVotes } from '#analysis/tallies/tally.ts';
import type { Job } from '#base/job.ts';
import { buildLogTableAt } from '#languages/driver/model/entry-fate.ts';
import type { LogTable, LogTableRow } from '#languages/driver/model/fate-types.ts';
import { observeMoment } from '#languages/driver/model/observed-moment.ts';
import { hasMistakes } from '#languages/driver/model/procedures/advice.ts';
import { playOutlook } from '#languages/driver/model/procedures/winners.ts';
import { listPresentWinners } from '#languages/driver/model/remarks.ts';
import { startDriver } from '#languages/driver/model/start.ts';
import type { ServerId } from '#raft/configuration.ts';
import { canExchange } from '#story/network.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { PlayedLine } from './compile.ts';

/**
 * Builds the table of verdicts that answers a line. "Who can win?" means as things stand, whereas the fate of an entry
 * depends on who can win with all servers back.
 */
export function* buildAskedTable(timeline: Timeline, step: number, line: PlayedLine | undefined): Job<LogTable> {
  const moment = observeMoment(timeline, step);
  const table = yield* buildLogTableAt(moment, moment.violations.length > 0);
  if (!table.assumesRepairs || (line?.question !== 'whoCanWin' && line?.question !== 'canWin')) return table;

  const view = new ClusterView(moment.spec, moment.world);
  // The line has played its elections, so it also knows of votes that were cast before a fault.
  const winners = line.question === 'whoCanWin' ? listPresentWinners(line.remarks) : null;
  const rows = table.rows.map((row) => {
    const counted = countReachableVotes(row, view, winners);
    if (!hasMistakes(moment.spec) || !row.isRunning) return counted;

    // Under a broken rule or edited code, the reachable votes do not decide. The line's answer plays the election too.
    const played = playOutlook(startDriver(moment), view, row);
    const canWin = winners?.includes(row.server) ?? played.canWin;
    return canWin === played.canWin && canWin !== counted.tally.isEnough
      ? { ...row, ...played }
      : { ...counted, canWin };
  });
  return { ...table, rows, assumesRepairs: false, countsFaults: true };
}

function countReachableVotes(row: LogTableRow, view: ClusterView, winners: readonly ServerId[] | null): LogTableRow {
  const server = view.server(row.server);
  if (server === null) return row;

  const isReachable = (voter: ServerId): boolean =>
    row.isRunning && (voter === server.id || canExchange(view.world, server.id, voter));
  const tally = tallyVotes(view, server, {
    of: 'votes',
    term: row.tally.term,
    granted: listCounted(row.tally).filter(isReachable),
    refused: row.tally.refused.filter(isReachable),
  });
  return { ...row, tally, canWin: winners?.includes(server.id) ?? (row.canWin && tally.isEnough) };
}
