import { useFeatureTexts } from '#page/api/state.ts';
import { ariaRoleProps, useElementSize } from '#page/api/ui.ts';
import { drawServerDisc } from '#picture/cluster/hosts.ts';
import { SERVER_RADIUS } from '#picture/cluster/ring.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import type { LaneChange } from '#timeline/changes.ts';
import type { ClusterLogReport } from '../model/conclusions/report.ts';
import { isFaultActiveAt } from '../model/conclusions/server-faults.ts';
import {
  type ClusterDiagramData,
  findLeaderAt,
  getClusterMembersAt,
  getCutLinksAt,
  getLaneStatesAt,
} from '../state/lanes.ts';
import { getDiagnoseTexts } from '../texts/index.ts';
import { LETTER_WIDTH_PX, layOutServerGrid, splitMembersIntoRows, truncateMiddle } from './layout.ts';

interface Props {
  readonly report: ClusterLogReport;
  readonly lanes: ClusterDiagramData;
  readonly atUs: number;
}

/** Draws the cluster's members at a given time: the leader or the isolated servers on top, the others below. */
export function ClusterAtTimeDiagram({ report, lanes, atUs }: Props) {
  const { cluster, common, logsWindow } = useFeatureTexts(getDiagnoseTexts);
  const [box, size] = useElementSize<HTMLDivElement>();

  const laneStates = getLaneStatesAt(lanes, atUs);
  const leader = findLeaderAt(report, lanes, atUs);
  const members = getClusterMembersAt(report, atUs);
  const { rows, isCut } = splitMembersIntoRows(
    members,
    getCutLinksAt(lanes, atUs),
    members.find(({ address }) => address === leader) ??
      members.findLast(({ address }) => laneStates.get(address)?.role === 'leader'),
  );
  const us = (report.fromUs ?? 0) + atUs;

  const half = { width: size.width, height: size.height / 2 };
  const cells = rows.map((row) => layOutServerGrid(half, row.length));
  const scale = Math.min(...cells.map((row) => row.scale));
  const width = Math.min(...cells.map((row) => row.width));

  const describeStatus = (address: number, hasLog: boolean): string => {
    const state = laneStates.get(address)?.state;
    if (state === 'down') return logsWindow.notRunning;
    if (!hasLog) return logsWindow.noLog;
    if (state === undefined) return logsWindow.unknown;
    return state === 'paused' ? common.paused : '';
  };

  const describeServer = (key: string, address: number, hasLog: boolean) => {
    const believed = laneStates.get(address);
    // A leader that is frozen or cut off still believes that it leads, although the cluster has no leader, or a later one.
    const isFormerLeader = address !== leader && believed?.role === 'leader' && believed.state !== 'down';
    const laneState: LaneChange | undefined = isFormerLeader ? { ...believed, role: 'follower' } : believed;
    const isSealed = report.serverFaults.some(
      (fault) => fault.server === key && fault.kind === 'sealed' && isFaultActiveAt(fault, us),
    );
    const status = isSealed ? logsWindow.sealed : describeStatus(address, hasLog);
    const role =
      laneState && laneState.state !== 'down' && !isFormerLeader && !isSealed ? common.roles[laneState.role] : '';
    const note = [isFormerLeader && logsWindow.formerLeader, status].filter(Boolean).join(common.signs.name);
    return { laneState, role, note };
  };

  const renderServer = ({ key, label, address, hasLog }: (typeof members)[number], row: number, index: number) => {
    const { laneState, role, note } = describeServer(key, address, hasLog);
    const { x, y } = cells[row]?.centres[index] ?? { x: 0, y: 0 };
    const terms = laneState?.term ? [cluster.term(laneState.term), String(laneState.term)] : [];
    const maxLength = Math.floor(width / LETTER_WIDTH_PX);
    const isShort = label.length <= MAX_LETTERS_IN_DISC * scale;
    const labelParts = [label, role, terms[0], note, isCut && row === 0 && logsWindow.cutOff];
    return (
      <g
        key={key}
        transform={`translate(${x} ${y + row * half.height})`}
        {...ariaRoleProps('img', labelParts.filter(Boolean).join(common.signs.name))}
      >
        <SvgMarks marks={buildServerMarks(laneState, isShort ? label : '', role, terms, scale)} />
        <text className="diagnose-name" y={DISC_RADIUS * scale + LINE_HEIGHT}>
          {!isShort && truncateMiddle(label, maxLength)}
          <tspan x="0" dy={isShort ? 0 : LINE_HEIGHT}>
            {note}
          </tspan>
        </text>
      </g>
    );
  };

  return (
    <div ref={box} className="pane diagnose-servers">
      {size.width > 0 && (
        <SvgCanvas {...size}>
          {isCut && (
            <g className="diagnose-cut">
              <line x2={size.width} y1={half.height - 4} y2={half.height - 4} />
              <text y={half.height - 12}>{logsWindow.noContact}</text>
            </g>
          )}
          {rows.flatMap((some, row) => some.map((member, index) => renderServer(member, row, index)))}
        </SvgCanvas>
      )}
    </div>
  );
}

function buildServerMarks(
  laneState: LaneChange | undefined,
  name: string,
  role: string,
  terms: readonly string[],
  size: number,
) {
  const scale = (size * DISC_RADIUS) / SERVER_RADIUS;
  if (laneState === undefined) return drawServerDisc({ disc: 'outside', term: 0, name, below: [] }, scale);
  const disc = laneState.state === 'down' ? 'down' : laneState.role;
  return drawServerDisc({ disc, term: laneState.term, name, role, below: disc === 'down' ? [] : terms }, scale);
}

/** The number of letters of a name that fit into a disc at scale 1. */
const MAX_LETTERS_IN_DISC = 6;
/** The radius of a server's disc and the height of a text line below it, in pixels. */
const DISC_RADIUS = 36;
const LINE_HEIGHT = 16;
