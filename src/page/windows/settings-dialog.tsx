import { type SubmitEvent, useState } from 'react';
import {
  BROKEN_RULE_GROUPS,
  BROKEN_RULE_NAMES,
  type BrokenRuleName,
  getBrokenRule,
} from '../../engine/broken-rules/broken-rules.ts';
import { SWITCH_NAMES, SWITCHES } from '../../raft/switches.ts';
import { parseScenario } from '../../run/scenario/parse.ts';
import { findMatchingPreset, PRESETS } from '../../run/scenario/presets.ts';
import { formatScenarioProblem } from '../../run/scenario/problem.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { type Form, formOf, readForm } from '../state/form.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { closeDialog } from '../state/open-dialog.ts';
import { SETTINGS, settingsOf, withSettings } from '../state/settings-form.ts';
import { useSay, useText } from '../state/text.ts';
import { CheckField, ChoiceField, FormFields } from './fields.tsx';
import { Foot, Problems, Window } from './window.tsx';

const GROUPS = {
  cluster: ['servers', 'clients', 'load', 'seed'],
  timers: ['election', 'heartbeat', 'clientTimeout', 'frozen', 'hold'],
  network: ['latency', 'loss', 'duplicates', 'write'],
  rules: SWITCH_NAMES,
} as const;

interface PartProps {
  readonly form: Form<typeof SETTINGS>;
  readonly onChange: (form: Form<typeof SETTINGS>) => void;
}

function useLabels() {
  const { settings } = useText().dialogs;
  return { ...settings, ...settings.switches };
}

/** How many servers, how fast, how reliable, by which rules. Applying starts the run again. */
export default function SettingsDialog() {
  const text = useText();
  const labels = useLabels();
  const scenario = useApp((state) => state.scenario);
  const [form, setForm] = useState(() => formOf(SETTINGS, settingsOf(scenario)));
  const [broken, setBroken] = useState(scenario.broken ?? []);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = readForm(SETTINGS, form, labels, text);
    if ('problems' in read) return setProblems(read.problems);
    const checked = parseScenario(withSettings(scenario, read.values, broken));
    if (!checked.ok) return setProblems(checked.error.map(formatScenarioProblem));
    closeDialog();
    appStore.getState().changeScenario(() => checked.value);
    appStore.getState().play();
  };
  const part: PartProps = { form, onChange: setForm };
  return (
    <Window title={labels.title} wide>
      <form onSubmit={apply}>
        <p className="window-note">{labels.about}</p>
        <div className="window-columns">
          <div>
            <Group name="cluster" {...part} />
            <Group name="timers" {...part} />
          </div>
          <div>
            <Group name="network" {...part} />
            <Group name="rules" {...part} />
          </div>
        </div>
        {scenario.secret !== true && <BrokenRules broken={broken} onChange={setBroken} />}
        <Problems problems={problems} />
        <Foot apply={labels.apply} />
      </form>
    </Window>
  );
}

function Group({ name, ...part }: PartProps & { readonly name: keyof typeof GROUPS }) {
  const labels = useLabels();
  return (
    <fieldset className="window-group">
      <legend>{labels[name]}</legend>
      {name === 'rules' && <PresetField {...part} />}
      <FormFields fields={SETTINGS} names={GROUPS[name]} labels={labels} {...part} />
    </fieldset>
  );
}

/** Chooses all switches at once. */
function PresetField({ form, onChange }: PartProps) {
  const text = useText();
  const labels = useLabels();
  const say = useSay();
  const read = readForm(SWITCHES, form, labels, text);
  const preset = 'values' in read ? findMatchingPreset(read.values) : null;
  const presets = PRESETS.map(({ id, title }) => ({ value: id, label: say(title) }));
  return (
    <ChoiceField
      label={labels.preset}
      value={preset?.id ?? ''}
      options={preset === null ? [{ value: '', label: labels.ownChoice }, ...presets] : presets}
      onChange={(id) => {
        const chosen = PRESETS.find((other) => other.id === id);
        if (chosen !== undefined) onChange({ ...form, ...formOf(SWITCHES, chosen.raft) });
      }}
    />
  );
}

interface BrokenProps {
  readonly broken: readonly BrokenRuleName[];
  readonly onChange: (broken: readonly BrokenRuleName[]) => void;
}

type GroupName = keyof typeof BROKEN_RULE_GROUPS;

function BrokenRules(props: BrokenProps) {
  const words = useText().dialogs.settings;
  return (
    <fieldset className="window-group not-raft">
      <legend>{words.broken}</legend>
      <p className="window-note">{words.brokenAbout}</p>
      {(Object.keys(BROKEN_RULE_GROUPS) as GroupName[]).map((group) => (
        <BrokenGroup key={group} group={group} {...props} />
      ))}
    </fieldset>
  );
}

/** Closed at first, unless one of its rules is broken: all rules together are too many to go through by keys. */
function BrokenGroup({ group, broken, onChange }: BrokenProps & { readonly group: GroupName }) {
  const text = useText();
  const words = text.dialogs.settings;
  const names = Object.keys(BROKEN_RULE_GROUPS[group]) as BrokenRuleName[];
  const [isOpen] = useState(() => names.some((name) => broken.includes(name)));
  return (
    <details open={isOpen}>
      <summary>{words.brokenGroups[group]}</summary>
      {names.map((name) => (
        <div key={name} className="broken-rule">
          <CheckField
            label={words.brokenRule(
              text.brokenRules[name],
              text.ruleTitle(getBrokenRule(name).breaks),
              text.costOf(name),
            )}
            checked={broken.includes(name)}
            onChange={(checked) =>
              onChange(BROKEN_RULE_NAMES.filter((other) => (other === name ? checked : broken.includes(other))))
            }
          />
          <ToolParts at="rule" goal={{ kind: 'anyRule' }} breaking={name} what={text.brokenRules[name]} />
        </div>
      ))}
    </details>
  );
}
