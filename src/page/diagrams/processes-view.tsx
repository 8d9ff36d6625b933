import { formatMs } from '../../base/time.ts';
import type { ClusterHost, World } from '../../engine/cluster/types.ts';
import { listPaxosChosenValues } from '../../engine/protocols/process-state.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { drawEntryCell } from '../../picture/figure/entry-cell.ts';
import { buildProcessTable } from '../../picture/figure/processes.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { useDisplayedStep } from '../controls/displayed-step.ts';
import { lazyComponent } from '../controls/lazy-component.ts';
import { ariaRoleProps } from '../controls/pointing.ts';
import { useLayout } from '../layout/use-layout.ts';
import { isAwaitingAnswer } from '../scene/quiz.ts';
import { shouldShowFileSystemComparison } from '../scene/spoiler-guards.ts';
import { useAppState } from '../store/hooks.ts';
import { useHostNamer, useText } from '../store/text.ts';
import { AutoFitBox, HostMenuButton } from './picture-panel.tsx';

const FileSystemComparison = lazyComponent(() => import('./file-systems.tsx'));

/** Table of each lesson process's state, shown in place of the logs. */
export default function ProcessesView() {
  const text = useText();
  const name = useHostNamer();
  const { timeline, step, world } = useDisplayedStep('picture');
  const isCompared = useAppState(shouldShowFileSystemComparison);
  const asking = useAppState(isAwaitingAnswer);
  const { isEnlarged } = useLayout();
  // While paused, use the cursor's exact time, because the processes' clocks keep running between events.
  const atUs = useAppState((state) => (state.playing ? world.nowUs : Math.max(world.nowUs, state.cursor.atUs)));
  const { hosts, clocks, columns } = buildProcessTable({ timeline, step, atUs, name, text });
  // The columns to hide first when space is short: pending requests and answers and, if Chord's finger tables are
  // shown, the neighbours, which the ring already shows.
  const { pending, answers, fingers, successors, predecessor, accepted } = text.lessonTexts.fields;
  const minor: string[] = [
    pending,
    answers,
    ...(columns.some(({ head }) => head === fingers) ? [successors, predecessor] : []),
  ];
  const [names, ...fields] = columns.map((column) => ({ ...column, look: minor.includes(column.head) ? 'minor' : '' }));
  return (
    <AutoFitBox className="processes">
      {isCompared && <FileSystemComparison />}
      <table className={isCompared ? 'minor' : ''} hidden={isCompared && isEnlarged}>
        <thead>
          <tr>
            <th scope="col">{names?.head}</th>
            {fields.map(({ head, look }) => (
              <th key={head} scope="col" className={look}>
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {hosts.map((host, row) => (
            <tr key={host.address}>
              <th scope="row">
                <HostMenuButton id={host.address} label={names?.cells[row] ?? ''} />
              </th>
              {fields.map(({ head, look, cells: { [row]: label = '' } }) => (
                <td key={head} className={look}>
                  {head === accepted ? <Accepted host={host} hosts={hosts} label={label} /> : label}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {!asking && <GlobalObservations world={world} clocks={clocks} />}
    </AutoFitBox>
  );
}

/**
 * Draws a Paxos acceptor's value like a log entry, with the proposal number as its term. Solid once a majority has it.
 */
function Accepted(props: {
  readonly host: ClusterHost;
  readonly hosts: readonly ClusterHost[];
  readonly label: string;
}) {
  const { host, hosts, label } = props;
  const asking = useAppState(isAwaitingAnswer);
  const height = useLayout().isEnlarged ? 20 : 30;
  const getProposal = ({ state }: ClusterHost) => (state.kind === 'process' ? state.values['accepted'] : null);
  const own = getProposal(host);
  if (typeof own !== 'object' || own === null) return label;
  const copies = hosts.filter((other) => String(getProposal(other)) === String(own)).length;
  const term = Number(own[0]);
  const command = String(own[1]);
  const size = { width: 48 + command.length * 9, height };
  const look = asking ? 'neutral' : 2 * copies > hosts.length ? 'committed' : 'uncommitted';
  return (
    <SvgCanvas {...size} {...ariaRoleProps('img', `${command} (${term})`)}>
      <SvgMarks marks={drawEntryCell({ ...size, term, command, look })} />
    </SvgCanvas>
  );
}

/** Shows global facts that no single process can see. */
function GlobalObservations({ world, clocks }: { readonly world: World; readonly clocks: readonly number[] }) {
  const { lessons, moneyText, chosenText } = useText();
  const money = sumMoney(world);
  const paxos = world.hosts.flatMap(({ state }) =>
    state.kind === 'process' && 'accepted' in state.values ? [state.values] : [],
  );
  const chosen = listPaxosChosenValues(paxos);
  return (
    <>
      {clocks.length > 1 && (
        <p className="processes-note">{lessons.apart(formatMs(Math.max(...clocks) - Math.min(...clocks)))}</p>
      )}
      {money !== null && (
        <p className="processes-note">{moneyText(money.balances, money.onTheRoad, money.writtenDown)}</p>
      )}
      {paxos.length > 0 && (
        <p className="processes-note" role={chosen.length > 1 ? 'alert' : undefined}>
          {chosenText(chosen)}
        </p>
      )}
    </>
  );
}

interface Money {
  readonly balances: number;
  /** The amount in in-flight messages. */
  readonly onTheRoad: number;
  /** The total in the snapshot, including recorded messages. Null until every process has recorded its state. */
  readonly writtenDown: number | null;
}

/** Sums up the money in a lesson's accounts and messages. Null if the lesson has no accounts. */
function sumMoney(world: World): Money | null {
  const accounts = world.hosts.flatMap(({ state }) =>
    state.kind === 'process' && 'balance' in state.values ? [state.values] : [],
  );
  if (accounts.length === 0) return null;
  const sumOf = (field: string): number => accounts.reduce((sum, values) => sum + Number(values[field] ?? 0), 0);
  const everybody = accounts.every(({ recorded }) => recorded !== null);
  return {
    balances: sumOf('balance'),
    onTheRoad: messagesInFlight(world).reduce((sum, { message }) => sum + getAmount(message), 0),
    writtenDown: everybody ? sumOf('recorded') + sumOf('onTheWay') : null,
  };
}

function getAmount(message: World['held'][number]['message']): number {
  return message.type === 'Telling' ? Number(message.values['amount'] ?? 0) : 0;
}
