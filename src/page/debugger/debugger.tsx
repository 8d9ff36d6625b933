import './debugger.css';
import type { ReactNode } from 'react';
import { Group, type Layout, Panel, Separator } from 'react-resizable-panels';
import { Icon } from '../../picture/marks/icons.tsx';
import { Button } from '../controls/button.tsx';
import { useAppState } from '../store/hooks.ts';
import type { DebuggerArea } from '../store/pane-choice.ts';
import { persistedValue } from '../store/persisted.ts';
import { appStore } from '../store/store.ts';
import { useText } from '../store/text.ts';

/** The share of each split's first part, in percent. */
const DEFAULT_SHARES = { columns: 68, left: 54, top: 35, right: 64 };
type SplitName = keyof typeof DEFAULT_SHARES;
const MIN_SHARE = 15;

const persistedShares = persistedValue(
  'workbench',
  (text): Partial<Record<string, unknown>> => ({ ...(JSON.parse(text ?? '{}') as object) }),
  (shares) => JSON.stringify(shares),
);

function getShare(name: SplitName): number {
  const share = persistedShares.get()[name];
  return typeof share === 'number' && share >= MIN_SHARE && share <= 100 - MIN_SHARE ? share : DEFAULT_SHARES[name];
}

interface Props {
  readonly panes: { readonly [A in DebuggerArea]: ReactNode };
  /** The answers to a question, and the cards of tools. They take their space from the left column. */
  readonly asks: ReactNode;
  /** Takes the place of the cluster, the servers and space and time, as a comparison does. */
  readonly main?: ReactNode;
}

/** The debugger's layout: five areas that the user can resize and maximise. */
export default function Debugger({ panes, asks, main }: Props) {
  const maximised = useAppState((state) => state.maximised);
  const isChoosing = useAppState((state) => state.isChoosing);
  const area = (name: DebuggerArea): ReactNode => (
    <Area name={name} isMaximised={name === maximised}>
      {panes[name]}
    </Area>
  );
  const top = <Split name="top" orientation="horizontal" first={area('cluster')} second={area('servers')} />;
  const left = (
    <div className="workbench-left">
      {main ?? <Split name="left" orientation="vertical" first={top} second={area('time')} />}
      {asks}
    </div>
  );
  // The list of possible next events is long, so it gets the whole column.
  const right = isChoosing ? (
    area('event')
  ) : (
    <Split name="right" orientation="vertical" first={area('event')} second={area('lists')} />
  );
  return (
    <div className="workbench">
      <Split name="columns" orientation="horizontal" first={left} second={right} />
    </div>
  );
}

interface SplitProps {
  readonly name: SplitName;
  readonly orientation: 'horizontal' | 'vertical';
  readonly first: ReactNode;
  readonly second: ReactNode;
}

function Split({ name, orientation, first, second }: SplitProps) {
  const { splits } = useText().workbench;
  const firstId = `split-${name}-1`;
  const secondId = `split-${name}-2`;
  const share = getShare(name);
  const save = (layout: Layout, { isUserInteraction }: { readonly isUserInteraction: boolean }): void => {
    if (isUserInteraction) persistedShares.update((shares) => ({ ...shares, [name]: layout[firstId] }));
  };
  return (
    <Group
      orientation={orientation}
      defaultLayout={{ [firstId]: share, [secondId]: 100 - share }}
      onLayoutChanged={save}
    >
      <Panel id={firstId} minSize={`${MIN_SHARE}%`}>
        {first}
      </Panel>
      <Separator className="workbench-separator" aria-label={splits[name]} />
      <Panel id={secondId} minSize={`${MIN_SHARE}%`}>
        {second}
      </Panel>
    </Group>
  );
}

/** A maximised area covers the others, which stay mounted so that they keep their filters and scroll positions. */
function Area(props: { readonly name: DebuggerArea; readonly isMaximised: boolean; readonly children: ReactNode }) {
  const { name, isMaximised, children } = props;
  const { maximise, restore, areas } = useText().workbench;
  const label = isMaximised ? restore : maximise(areas[name]);
  return (
    <div className={`workbench-area area-${name}`} data-maximised={isMaximised || undefined}>
      {children}
      <Button
        className="workbench-maximise"
        aria-label={label}
        title={label}
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => appStore.setState({ maximised: isMaximised ? null : name })}
      >
        <Icon name={isMaximised ? 'notFull' : 'full'} size={14} />
      </Button>
    </div>
  );
}
