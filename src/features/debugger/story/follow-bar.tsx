import { isClient } from '#engine/simulation/types.ts';
import { Button } from '#page/controls/button.tsx';
import { playNextEvent, playPreviousEvent } from '#page/scene/played-step.ts';
import { getWorldAtCursor, useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { followServers } from '#page/store/view/view-actions.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { getDebuggerTexts } from '../texts/index.ts';

/** Steps through single events, and chooses the servers whose events those are. */
export function FollowBar() {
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

  return (
    <div className="text-buttons follow-bar">
      <Button aria-label={workbench.previousEvent} title={workbench.previousEvent} onClick={playPreviousEvent}>
        <Icon name="previous" size={14} />
      </Button>
      <Button onClick={playNextEvent}>
        {workbench.nextEvent} <Icon name="next" size={14} />
      </Button>
      <fieldset aria-label={workbench.followHelp} title={workbench.followHelp}>
        <span>{workbench.follow}</span>
        {servers.map((server) => (
          <Button key={server} aria-pressed={followed.includes(server)} onClick={() => toggle(server)}>
            {name(server)}
          </Button>
        ))}
      </fieldset>
    </div>
  );
}
