import './follow-bar.css';
import { isClient } from '#engine/simulation/types.ts';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { playNextEvent, playPreviousEvent } from '#page/scene/played-step.ts';
import { getWorldAtCursor, useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { followServers } from '#page/store/view/view-actions.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { getDebuggerTexts } from '../texts/index.ts';

/** Steps through single events, and chooses the servers whose events those are. */
export default function FollowBar() {
  const { workbench } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const followed = useAppState((state) => state.followedServers);
  const servers = useAppStateShallow((state) =>
    getWorldAtCursor(state)
      .hosts.map(({ address }) => address)
      // A server that joins later stays on offer while it is followed, so that it can be deselected.
      .concat(state.followedServers)
      .filter((address, index, all) => !isClient(address) && all.indexOf(address) === index),
  );

  const toggle = (server: number): void =>
    followServers(followed.includes(server) ? followed.filter((other) => other !== server) : [...followed, server]);

  const names = followed.map((server) => name(server)).join(', ');
  const label = (
    <>
      <span>{followed.length === 0 ? workbench.followAll : workbench.follow(names)}</span>
      <Icon name="next" size={12} />
    </>
  );

  return (
    <div className="follow-bar">
      <Button aria-label={workbench.previousEvent} title={workbench.previousEvent} onClick={playPreviousEvent}>
        <Icon name="previous" size={14} />
      </Button>
      <Button aria-label={workbench.nextEvent} title={workbench.nextEvent} onClick={playNextEvent}>
        <Icon name="next" size={14} />
      </Button>
      <PopoverMenu
        label={workbench.followHelp}
        button={{ className: 'follow-button', title: workbench.followHelp, children: label }}
      >
        {servers.map((server) => (
          <label key={server}>
            <input type="checkbox" checked={followed.includes(server)} onChange={() => toggle(server)} />
            {name(server)}
          </label>
        ))}
      </PopoverMenu>
    </div>
  );
}
