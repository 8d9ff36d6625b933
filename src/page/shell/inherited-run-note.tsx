import { defaultScenario } from '#scenario/defaults.ts';
import { describeSettingChanges } from '../dialogs/setting-changes.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';

/** Says how the open run differs from the default cluster. A page that covers the run shows this beside its results. */
export function InheritedRunNote() {
  const texts = useTexts();
  const scenario = useAppState((state) => state.scenario);
  const changes = describeSettingChanges(defaultScenario, scenario, texts);
  if (changes.length === 0) return null;

  return <p className="window-note">{texts.branches.inherited(changes.join(texts.betweenNames))}</p>;
}
