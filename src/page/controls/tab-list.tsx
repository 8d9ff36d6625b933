import type { KeyboardEvent } from 'react';
import { isInIframe } from '../hooks/host-page.ts';
import { Button } from './button.tsx';

interface Props<Id> {
  readonly label: string;
  readonly tabs: readonly { readonly id: Id; readonly title: string }[];
  readonly active: Id;
  /** The id of the tab panel. */
  readonly controls: string;
  readonly onSelect: (id: Id) => void;
}

/** Tabs with arrow-key navigation. A click does not focus the tab, so the arrow keys keep stepping the run. */
export function TabList<Id extends string>({ label, tabs, active, controls, onSelect }: Props<Id>) {
  const onKeyDown = (event: KeyboardEvent): void => {
    let direction = 0;
    if (event.key === 'ArrowRight') direction = 1;
    if (event.key === 'ArrowLeft') direction = -1;
    if (direction === 0 || event.shiftKey) return;
    event.preventDefault();
    const next = (tabs.findIndex(({ id }) => id === active) + direction + tabs.length) % tabs.length;
    onSelect(tabs[next]?.id ?? active);
    event.currentTarget.querySelectorAll('button')[next]?.focus({ preventScroll: isInIframe() });
  };
  // The active pane may be one that has no tab of its own.
  const focusable = tabs.some(({ id }) => id === active) ? active : tabs[0]?.id;
  return (
    <div className="tab-list" role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(({ id, title }) => (
        <Button
          key={id}
          role="tab"
          aria-selected={id === active}
          aria-controls={controls}
          tabIndex={id === focusable ? 0 : -1}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onSelect(id)}
        >
          {title}
        </Button>
      ))}
    </div>
  );
}
