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
import { ToolSlot } from '../shared/tool-slot.tsx';
import { parseFormInput, type RawFormInput, toRawFormInput } from '../state/form.ts';
import { useAppState } from '../state/hooks.ts';
import { closeDialog } from '../state/open-dialog.ts';
import { CLUSTER_SETTINGS_FIELDS, getScenarioSettings, withSettings } from '../state/settings-form.ts';
import { appStore } from '../state/store.ts';
import { useSceneTextLocalizer, useText } from '../state/text.ts';
import { CheckboxField, FormFields, SelectField } from './fields.tsx';
import { DialogFooter, ModalDialog, ValidationErrorList } from './modal-dialog.tsx';

const GROUPS = {
  cluster: ['servers', 'clients', 'load', 'seed'],
  timers: ['election', 'heartbeat', 'clientTimeout', 'frozen', 'hold'],
  network: ['latency', 'loss', 'duplicates', 'write'],
  rules: SWITCH_NAMES,
} as const;

interface FormProps {
  readonly form: RawFormInput<typeof CLUSTER_SETTINGS_FIELDS>;
  readonly onChange: (form: RawFormInput<typeof CLUSTER_SETTINGS_FIELDS>) => void;
}

function useLabels() {
  const { settings } = useText().dialogs;
  return { ...settings, ...settings.switches };
}

/** Dialog for the cluster's size, timing, network and rules. Applying it restarts the run. */
export default function ClusterSettingsDialog() {
  const text = useText();
  const labels = useLabels();
  const scenario = useAppState((state) => state.scenario);
  const [form, setForm] = useState(() => toRawFormInput(CLUSTER_SETTINGS_FIELDS, getScenarioSettings(scenario)));
  const [broken, setBroken] = useState(scenario.broken ?? []);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = parseFormInput(CLUSTER_SETTINGS_FIELDS, form, labels, text);
    if ('problems' in read) return setProblems(read.problems);
    const checked = parseScenario(withSettings(scenario, read.values, broken));
    if (!checked.ok) return setProblems(checked.error.map(formatScenarioProblem));
    closeDialog();
    appStore.getState().changeScenario(() => checked.value);
    appStore.getState().play();
  };
  const formProps: FormProps = { form, onChange: setForm };
  return (
    <ModalDialog title={labels.title} wide>
      <form onSubmit={apply}>
        <p className="window-note">{labels.about}</p>
        <div className="window-columns">
          <div>
            <Group name="cluster" {...formProps} />
            <Group name="timers" {...formProps} />
          </div>
          <div>
            <Group name="network" {...formProps} />
            <Group name="rules" {...formProps} />
          </div>
        </div>
        {scenario.secret !== true && <BrokenRules broken={broken} onChange={setBroken} />}
        <ValidationErrorList problems={problems} />
        <DialogFooter submitLabel={labels.apply} />
      </form>
    </ModalDialog>
  );
}

function Group({ name, ...formProps }: FormProps & { readonly name: keyof typeof GROUPS }) {
  const labels = useLabels();
  return (
    <fieldset className="window-group">
      <legend>{labels[name]}</legend>
      {name === 'rules' && <PresetField {...formProps} />}
      <FormFields fields={CLUSTER_SETTINGS_FIELDS} names={GROUPS[name]} labels={labels} {...formProps} />
    </fieldset>
  );
}

/** Selects a preset, which sets all Raft switches at once. */
function PresetField({ form, onChange }: FormProps) {
  const text = useText();
  const labels = useLabels();
  const localize = useSceneTextLocalizer();
  const read = parseFormInput(SWITCHES, form, labels, text);
  const preset = 'values' in read ? findMatchingPreset(read.values) : null;
  const presets = PRESETS.map(({ id, title }) => ({ value: id, label: localize(title) }));
  return (
    <SelectField
      label={labels.preset}
      value={preset?.id ?? ''}
      options={preset === null ? [{ value: '', label: labels.ownChoice }, ...presets] : presets}
      onChange={(id) => {
        const chosen = PRESETS.find((other) => other.id === id);
        if (chosen !== undefined) onChange({ ...form, ...toRawFormInput(SWITCHES, chosen.raft) });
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
  const labels = useText().dialogs.settings;
  return (
    <fieldset className="window-group not-raft">
      <legend>{labels.broken}</legend>
      <p className="window-note">{labels.brokenAbout}</p>
      {(Object.keys(BROKEN_RULE_GROUPS) as GroupName[]).map((group) => (
        <BrokenGroup key={group} group={group} {...props} />
      ))}
    </fieldset>
  );
}

/** Starts collapsed unless one of its rules is broken, because there are too many rules to tab through. */
function BrokenGroup({ group, broken, onChange }: BrokenProps & { readonly group: GroupName }) {
  const text = useText();
  const labels = text.dialogs.settings;
  const names = Object.keys(BROKEN_RULE_GROUPS[group]) as BrokenRuleName[];
  const [isOpen] = useState(() => names.some((name) => broken.includes(name)));
  return (
    <details open={isOpen}>
      <summary>{labels.brokenGroups[group]}</summary>
      {names.map((name) => (
        <div key={name} className="broken-rule">
          <CheckboxField
            label={labels.brokenRule(
              text.brokenRules[name],
              text.ruleTitle(getBrokenRule(name).breaks),
              text.costOf(name),
            )}
            checked={broken.includes(name)}
            onChange={(checked) =>
              onChange(BROKEN_RULE_NAMES.filter((other) => (other === name ? checked : broken.includes(other))))
            }
          />
          <ToolSlot at="rule" goal={{ kind: 'anyRule' }} breaking={name} what={text.brokenRules[name]} />
        </div>
      ))}
    </details>
  );
}
