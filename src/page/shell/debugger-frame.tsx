import './debugger-frame.css';
import { type ReactNode, useCallback } from 'react';
import { Group, type Layout, Panel, Separator } from 'react-resizable-panels';
import { Icon } from '#picture/svg/icons.tsx';
import { Button } from '../controls/button.tsx';
import { TabList } from '../controls/tab-list.tsx';
import type { PaneSlot } from '../layout/layout.ts';
import { bringTabToFront } from '../layout/panes.ts';
import { useAppState } from '../store/hooks.ts';
import { persistedValue } from '../store/persisted.ts';
import { useTexts } from '../store/texts.ts';
import type { DebuggerArea } from '../store/view/pane-choice.ts';
import { maximiseArea } from '../store/view/view-actions.ts';
import { useGrowingEventPane } from './use-growing-event-pane.ts';

/** The share of each split's first part, in percent. */
const DEFAULT_SHARES = { story: 54, now: 60, script: 69, nowBesideScript: 70 };
type SplitName = keyof typeof DEFAULT_SHARES;
const SPLIT_LABELS = { story: 'story', script: 'story', now: 'now', nowBesideScript: 'now' } as const;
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
  readonly story: ReactNode;
  readonly now: ReactNode;
  /** Null beside a script, where Now has the whole height. */
  readonly event: ReactNode;
  /** If not null, Now and the event are the tabs of this slot. */
  readonly side: PaneSlot | null;
  /** The answers to a question, and the cards of features. They take their space from the story. */
  readonly asks: ReactNode;
}

/** The debugger's layout: three areas that the user can resize and maximise. */
export default function Debugger({ story, now, event, side, asks }: Props) {
  const { areas } = useTexts().workbench;
  // Beside a script, Now is so narrow that the table stands below the cluster, and both need height.
  const nowSplit = useAppState((state) => (state.scriptDraft === null ? 'now' : 'nowBesideScript'));
  const left = (
    <div className="workbench-left">
      <Area name="story">{story}</Area>
      {asks}
    </div>
  );

  const isEventActive = side?.active === 'details';
  const tabs = [
    { id: 'logs', title: areas.now },
    { id: 'details', title: areas.event },
  ] as const;
  const nowArea = (
    <Area name="now">
      <h3 className="region-title">{areas.now}</h3>
      {now}
    </Area>
  );
  const right =
    side === null ? (
      <Split
        key={nowSplit}
        name={nowSplit}
        orientation="vertical"
        first={nowArea}
        second={<Area name="event">{event}</Area>}
      />
    ) : (
      <Area name={isEventActive ? 'event' : 'now'}>
        <TabList label={areas.side} tabs={tabs} active={side.active} controls="side-pane" onSelect={bringTabToFront} />
        <div className="workbench-tab" id="side-pane" role="tabpanel">
          {isEventActive ? event : now}
        </div>
      </Area>
    );

  return (
    <div className="workbench">
      {event === null ? (
        <Split key="script" name="script" orientation="horizontal" first={left} second={nowArea} />
      ) : (
        <Split name="story" orientation="horizontal" first={left} second={right} />
      )}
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
  const { splits } = useTexts().workbench;
  const firstId = `split-${name}-1`;
  const secondId = `split-${name}-2`;
  const share = getShare(name);
  // A size that the user has chosen stays.
  const getEventShare = useCallback(
    () => (name === 'now' && !(name in persistedShares.get()) ? 100 - DEFAULT_SHARES.now : null),
    [name],
  );
  const secondRefs = useGrowingEventPane(getEventShare);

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
      <Separator className="workbench-separator" aria-label={splits[SPLIT_LABELS[name]]} />
      <Panel {...secondRefs} id={secondId} minSize={`${MIN_SHARE}%`}>
        {second}
      </Panel>
    </Group>
  );
}

/** A maximised area covers the others, which stay mounted so that they keep their filters and scroll positions. */
function Area({ name, children }: { readonly name: DebuggerArea; readonly children: ReactNode }) {
  const isMaximised = useAppState((state) => state.maximised === name);
  const { maximise, restore, areas } = useTexts().workbench;
  const label = isMaximised ? restore : maximise(areas[name]);
  return (
    <div className={`workbench-area area-${name}`} data-maximised={isMaximised || undefined}>
      {children}
      <Button
        className="workbench-maximise"
        aria-label={label}
        title={label}
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => maximiseArea(isMaximised ? null : name)}
      >
        <Icon name={isMaximised ? 'notFull' : 'full'} size={14} />
      </Button>
    </div>
  );
}
