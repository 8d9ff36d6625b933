import { useState } from 'react';
import type { ClusterAction } from '../../engine/cluster/types.ts';
import { Button } from '../controls/button.tsx';
import { useCurrentTimeline } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import { useWhyNotForecast } from './use-why-not-forecast.ts';

const ANY_LEADER = { kind: 'anyLeader' } as const;
const MAX_SUGGESTED_REPAIRS = 3;

/** Suggests repairs that restore a leader in a trial simulation. Renders nothing if waiting is enough. */
export default function RepairSuggestions() {
  const text = useText();
  const name = useHostNamer();
  const [step] = useState(() => appStore.getState().cursor.step);
  const { repairs = [] } = useWhyNotForecast(useCurrentTimeline(), step, ANY_LEADER) ?? {};
  // Healing any one of several cut links may help, so they share a single "heal all" button.
  const offers = new Map(
    repairs.map(({ actions }): [string, readonly ClusterAction[]] =>
      actions.every((action) => action.do === 'heal')
        ? [text.menus.healAll, [{ do: 'healAll' }]]
        : [text.repairText(actions, name), actions],
    ),
  );
  const repair = (actions: readonly ClusterAction[]): void => {
    appStore.getState().act(...actions);
    appStore.getState().play();
  };
  if (offers.size === 0) return null;
  return (
    <fieldset className="ways what-helps">
      <legend>{text.narration.standstill.help}</legend>
      {[...offers].slice(0, MAX_SUGGESTED_REPAIRS).map(([label, actions]) => (
        <Button key={label} className="way" onClick={() => repair(actions)}>
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
