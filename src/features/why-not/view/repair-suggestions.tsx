import { useState } from 'react';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { performActions } from '#page/commands/action-command.ts';
import { Button } from '#page/controls/button.tsx';
import { useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { describeHelpingSets } from '../describe/repairs.ts';
import { getWhyNotTexts } from '../texts/index.ts';
import { useWhyNotForecast } from './use-why-not-forecast.ts';

const ANY_LEADER = { kind: 'anyLeader' } as const;
const MAX_SUGGESTED_REPAIRS = 3;

/** Suggests repairs that end the outage in a trial run. Renders nothing if waiting is enough. */
export default function RepairSuggestions() {
  const texts = useFeatureTexts(getWhyNotTexts);
  const name = useHostNamer();
  const [step] = useState(() => appStore.getState().cursor.step);
  const outlook = useWhyNotForecast(useCurrentTimeline(), step, ANY_LEADER);

  const repairs = describeHelpingSets(outlook.experiment?.sets ?? [], { name, texts });
  // Healing any one of several cut links may help, so they share a single "heal all" button.
  const offers = new Map(
    repairs.flatMap(({ text: label, actions }): [string, readonly ClusterAction[]][] => {
      if (actions === null) return [];
      return [
        actions.every((action) => action.do === 'heal') ? [texts.menus.healAll, [{ do: 'healAll' }]] : [label, actions],
      ];
    }),
  );

  const repair = (actions: readonly ClusterAction[]): void => {
    performActions(...actions);
    appStore.getState().play();
  };

  if (offers.size === 0) return null;
  return (
    <fieldset className="live-buttons what-helps">
      <legend>{texts.narration.standstill.help}</legend>
      {[...offers].slice(0, MAX_SUGGESTED_REPAIRS).map(([label, actions]) => (
        <Button key={label} variant="secondary" onClick={() => repair(actions)}>
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
