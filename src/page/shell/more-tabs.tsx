import { Icon } from '#picture/svg/icons.tsx';
import { Button } from '../controls/button.tsx';
import { PopoverMenu } from '../controls/popover-menu.tsx';
import { bringTabToFront } from '../layout/panes.ts';
import { useTexts } from '../store/texts.ts';
import type { PaneId } from '../store/view/pane-choice.ts';

interface Props {
  readonly panes: readonly PaneId[];
  readonly active: PaneId;
  /** The title of the active pane as a tab. */
  readonly shortTitle: string;
  readonly titles: { readonly [P in PaneId]: string };
}

/** Offers the panes that have no tab of their own, and stands in for the tab of one that is shown. */
export default function MoreTabs({ panes, active, shortTitle, titles }: Props) {
  const { views, moreTabs } = useTexts().shell;
  const isActive = panes.includes(active);
  const label = (
    <>
      {isActive ? shortTitle : moreTabs} <Icon name="up" size={14} />
    </>
  );

  return (
    <PopoverMenu label={views} button={{ className: 'more-tabs', 'aria-current': isActive, children: label }}>
      {panes.map((id) => (
        <Button key={id} aria-current={id === active} onClick={() => bringTabToFront(id)}>
          {titles[id]}
        </Button>
      ))}
    </PopoverMenu>
  );
}
