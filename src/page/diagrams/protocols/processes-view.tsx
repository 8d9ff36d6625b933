import type { World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { buildProcessTable } from '#picture/protocols/processes.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import { useDisplayedStep } from '../../hooks/displayed-step.ts';
import { useLayout } from '../../layout/use-layout.ts';
import { lazyComponent } from '../../loading/lazy-component.ts';
import { isAwaitingAnswer } from '../../scene/quiz.ts';
import { shouldShowFileSystemComparison } from '../../scene/spoiler-guards.ts';
import { useAppState } from '../../store/hooks.ts';
import { isPictureMoving } from '../../store/playback/drawn-moment.ts';
import { useHostNamer, useTexts } from '../../store/texts.ts';
import { AutoFitBox, HostMenuButton } from '../picture-panel.tsx';

const FileSystemComparison = lazyComponent(() => import('./file-systems.tsx'));

/** Table of each small protocol process's state, shown in place of the logs. Only the debugger has all of its columns. */
export default function ProcessesView() {
  const texts = useTexts();
  const name = useHostNamer();
  const { timeline, step, world } = useDisplayedStep('picture');
  const isCompared = useAppState(shouldShowFileSystemComparison);
  const asking = useAppState(isAwaitingAnswer);
  const { isDebugging } = useLayout();
  // While paused, use the cursor's exact time, because the processes' clocks keep running between events.
  const atUs = useAppState((state) =>
    isPictureMoving(state) ? world.nowUs : Math.max(world.nowUs, state.cursor.atUs),
  );

  const { hosts, columns } = buildProcessTable({ timeline, step, atUs, name, texts });
  const { pending, awaits, keys, fingers, successors, predecessor } = texts.protocolTexts.fields;
  // The ring shows the keys, and the first finger is the successor.
  const hasFingers = columns.some(({ head }) => head === fingers);
  const omitted: string[] = [pending, awaits, keys, ...(hasFingers ? [successors, predecessor] : [])];
  const [names, ...fields] = columns.filter(({ head }) => isDebugging || !omitted.includes(head));
  const money = asking ? null : sumMoney(world);

  return (
    <AutoFitBox className={isCompared ? 'processes file-systems' : 'processes'}>
      {isCompared && <FileSystemComparison />}
      <table hidden={isCompared && !isDebugging}>
        <thead>
          <tr>
            {[names, ...fields].map((column) => (
              <th key={column?.head} scope="col">
                {column?.head}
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
              {fields.map(({ head, cells }) => (
                <td key={head}>{cells[row]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {money !== null && (
        <p>{getProtocolFormatters().describeMoneyTotals(money.balances, money.onTheRoad, money.writtenDown, texts)}</p>
      )}
    </AutoFitBox>
  );
}

interface Money {
  readonly balances: number;
  /** The amount in in-flight messages. */
  readonly onTheRoad: number;
  /** The total in the snapshot, including recorded messages. Null until every process has recorded its state. */
  readonly writtenDown: number | null;
}

/** Sums up the money in a small protocol's accounts and messages. Null if the small protocol has no accounts. */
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
