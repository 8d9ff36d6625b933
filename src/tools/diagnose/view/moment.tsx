import { useSize } from '../../../page/shared/use-size.ts';
import { useText } from '../../../page/state/text.ts';
import { roleBadge, serverMarks } from '../../../picture/figure/hosts.ts';
import { frozenBadge } from '../../../picture/figure/notes.ts';
import { roleProps } from '../../../picture/gestures/pointing.ts';
import { badgePlace, SERVER_RADIUS } from '../../../picture/layout/ring.ts';
import { Drawing, Marks } from '../../../picture/marks/drawing.tsx';
import type { LaneChange } from '../../../run/timeline/changes.ts';
import type { LogReport } from '../model/conclusions/report.ts';
import { type ClusterLanes, cutAt, standingsAt } from '../state/lanes.ts';
import { cellsFor } from './layout.ts';

interface Props {
  readonly report: LogReport;
  readonly lanes: ClusterLanes;
  readonly atUs: number;
}

/** The servers side by side as they stood at a moment. What the logs do not tell is called unknown. */
export function MomentPicture({ report, lanes, atUs }: Props) {
  const { cluster, common, logsWindow } = useText();
  const [box, size] = useSize<HTMLDivElement>();
  const { places, scale, width } = cellsFor(size, report.servers.length);
  const standings = standingsAt(lanes, atUs);
  const cut = [...cutAt(lanes, atUs)].flatMap((pair) => pair.split('-').map(Number));
  const wordsFor = (address: number, standing: LaneChange | undefined): string => {
    if (standing === undefined) return logsWindow.unknown;
    return cut.filter((other) => other === address).length > 1 || (cut.includes(address) && cut.length === 2)
      ? logsWindow.cutOff
      : '';
  };
  const saidOf = (standing: LaneChange | undefined): string[] => {
    if (standing === undefined) return [];
    if (standing.state === 'down') return [logsWindow.notRunning];
    return [common.roles[standing.role], ...(standing.term === 0 ? [] : [cluster.term(standing.term)])];
  };
  const most = Math.floor(width / LETTER);
  return (
    <div ref={box} className="diagnose-servers">
      {size.width > 0 && (
        <Drawing {...size}>
          {report.servers.map(({ key, label }, nth) => {
            const standing = standings.get(nth + 1);
            const place = places[nth] ?? { x: 0, y: 0 };
            const term = standing?.term ?? 0;
            const isShort = label.length <= SHORT;
            const name = label.length > most ? `${label.slice(0, most - 1)}…` : label;
            const words = wordsFor(nth + 1, standing);
            const said = [label, ...saidOf(standing), words].filter((word) => word !== '').join(common.signs.name);
            return (
              <g key={key} transform={`translate(${place.x} ${place.y})`} {...roleProps('img', said)}>
                <Marks
                  marks={marksOf(
                    standing,
                    isShort ? label : '',
                    term === 0 ? ['?'] : [cluster.term(term), String(term)],
                    scale,
                  )}
                />
                <text className="diagnose-name" y={SERVER * scale + NAME}>
                  {!isShort && name}
                  <tspan x="0" dy={isShort ? 0 : NAME}>
                    {words}
                  </tspan>
                </text>
              </g>
            );
          })}
        </Drawing>
      )}
    </div>
  );
}

function marksOf(standing: LaneChange | undefined, name: string, terms: readonly string[], size: number) {
  const scale = (size * SERVER) / SERVER_RADIUS;
  const disc = standing === undefined || standing.state === 'down' ? 'down' : standing.role;
  return [
    ...serverMarks({ disc, term: standing?.term ?? 0, name, below: disc === 'down' ? [] : terms }, scale),
    roleBadge(disc, badgePlace(-0.75 * Math.PI, scale), scale),
    ...(standing?.state === 'paused' ? [frozenBadge(true, badgePlace(-0.25 * Math.PI, scale), scale)] : []),
  ];
}

/** So many letters of a name fit into a disc. */
const SHORT = 4;
/** Of a letter, px. */
const LETTER = 8;
/** Half of a disc, and a line of words below it. */
const SERVER = 36;
const NAME = 16;
