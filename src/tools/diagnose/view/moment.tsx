import { useElementSize } from '../../../page/shared/use-size.ts';
import { useText } from '../../../page/state/text.ts';
import { drawFrozenBadge } from '../../../picture/figure/annotations.ts';
import { drawRoleBadge, drawServerDisc } from '../../../picture/figure/hosts.ts';
import { ariaRoleProps } from '../../../picture/gestures/pointing.ts';
import { getBadgeOffset, SERVER_RADIUS } from '../../../picture/layout/ring.ts';
import { SvgCanvas, SvgMarks } from '../../../picture/marks/drawing.tsx';
import type { LaneChange } from '../../../run/timeline/changes.ts';
import type { LogReport } from '../model/conclusions/report.ts';
import { type ClusterLanes, cutAt, membersAt, standingsAt } from '../state/lanes.ts';
import { cellsFor, LETTER, shortened, sidesOf } from './layout.ts';

interface Props {
  readonly report: LogReport;
  readonly lanes: ClusterLanes;
  readonly atUs: number;
}

/** The members as they stood at a moment: above the leader, or those who were cut off, and below the others. */
export function MomentPicture({ report, lanes, atUs }: Props) {
  const { cluster, common, logsWindow } = useText();
  const [box, size] = useElementSize<HTMLDivElement>();
  const [standings, members] = [standingsAt(lanes, atUs), membersAt(report, atUs)];
  const { rows, isCut } = sidesOf(
    members,
    cutAt(lanes, atUs),
    members.findLast(({ address }) => standings.get(address)?.role === 'leader'),
  );
  const half = { width: size.width, height: size.height / 2 };
  const cells = rows.map((row) => cellsFor(half, row.length));
  const scale = Math.min(...cells.map((row) => row.scale));
  const width = Math.min(...cells.map((row) => row.width));
  const serverAt = ({ key, label, address, hasLog }: (typeof members)[number], row: number, nth: number) => {
    const standing = standings.get(address);
    const { x, y } = cells[row]?.places[nth] ?? { x: 0, y: 0 };
    const terms = standing?.term ? [cluster.term(standing.term), String(standing.term)] : [];
    const most = Math.floor(width / LETTER);
    const isShort = label.length <= SHORT * scale;
    const words =
      standing?.state === 'down'
        ? logsWindow.notRunning
        : !hasLog
          ? logsWindow.noLog
          : standing
            ? ''
            : logsWindow.unknown;
    const said = [
      label,
      standing && standing.state !== 'down' && common.roles[standing.role],
      terms[0],
      words,
      isCut && row === 0 && logsWindow.cutOff,
    ];
    return (
      <g
        key={key}
        transform={`translate(${x} ${y + row * half.height})`}
        {...ariaRoleProps('img', said.filter(Boolean).join(common.signs.name))}
      >
        <SvgMarks marks={marksOf(standing, isShort ? label : '', terms, scale)} />
        <text className="diagnose-name" y={SERVER * scale + NAME}>
          {!isShort && shortened(label, most)}
          <tspan x="0" dy={isShort ? 0 : NAME}>
            {words}
          </tspan>
        </text>
      </g>
    );
  };
  return (
    <div ref={box} className="diagnose-servers">
      {size.width > 0 && (
        <SvgCanvas {...size}>
          {isCut && (
            <g className="diagnose-cut">
              <line x2={size.width} y1={half.height - 4} y2={half.height - 4} />
              <text y={half.height - 12}>{logsWindow.noContact}</text>
            </g>
          )}
          {rows.flatMap((some, row) => some.map((member, nth) => serverAt(member, row, nth)))}
        </SvgCanvas>
      )}
    </div>
  );
}

function marksOf(standing: LaneChange | undefined, name: string, terms: readonly string[], size: number) {
  const scale = (size * SERVER) / SERVER_RADIUS;
  if (standing === undefined) return drawServerDisc({ disc: 'outside', term: 0, name, below: [] }, scale);
  const disc = standing.state === 'down' ? 'down' : standing.role;
  return [
    ...drawServerDisc({ disc, term: standing.term, name, below: disc === 'down' ? [] : terms }, scale),
    drawRoleBadge(disc, getBadgeOffset(-0.75 * Math.PI, scale), scale),
    ...(standing.state === 'paused' ? [drawFrozenBadge(true, getBadgeOffset(-0.25 * Math.PI, scale), scale)] : []),
  ];
}

/** So many letters of a name fit into a disc at scale 1. */
const SHORT = 6;
/** Half of a disc, and a line of words below it. */
const SERVER = 36;
const NAME = 16;
