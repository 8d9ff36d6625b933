import { Fragment, type SubmitEvent, useState } from 'react';
import {
  BROKEN_RULE_GROUPS,
  BROKEN_RULE_NAMES,
  type BrokenRuleName,
  getBrokenRule,
} from '#engine/broken-rules/broken-rules.ts';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { findMatchingPreset, PRESETS } from '#scenario/presets.ts';
import type { Scenario } from '#scenario/types.ts';
import { describeBrokenRuleCost } from '#texts/describe/violations.ts';
import { applySettings, doSettingsWriteLines } from '../commands/apply-settings.ts';
import { listNewClusterCommands } from '../commands/improvise-commands.ts';
import { CLUSTER_SETTINGS_FIELDS, getScenarioSettings, withSettings } from '../commands/settings-form.ts';
import { Button } from '../controls/button.tsx';
import { CheckboxField, FormFields, SelectField } from '../controls/fields.tsx';
import { parseFormInput, type RawFormInput, toRawFormInput } from '../controls/form.ts';
import { DialogFooter, ModalDialog } from '../controls/modal-dialog.tsx';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { createCommandContext, type UiCommand } from '../store/command.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { hasSceneWork } from '../store/scene/edited-scene.ts';
import { currentTimeline, isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useFeatureTexts, useSceneTextLocalizer, useTexts } from '../store/texts.ts';
import { closeDialog, openDialog } from '../store/view/open-dialog.ts';
import { closeRoute } from '../store/view/route.ts';
import { describeSettingChanges } from './setting-changes.ts';
import { getDialogTexts } from './texts/index.ts';

const GROUPS = {
  cluster: ['servers', 'clients', 'load', 'seed'],
  timers: ['election', 'heartbeat', 'clientTimeout', 'frozen', 'hold'],
  network: ['latency', 'loss', 'duplicates', 'write'],
  // A safeguard stands next to the choice that needs it.
  rules: SWITCH_NAMES.filter((name) => name !== 'stickiness').flatMap((name) =>
    name === 'reads' ? [name, 'stickiness' as const] : name,
  ),
} as const;

/** The settings that are shown at once. The others are folded away. */
const COMMON_SETTINGS: ReadonlySet<keyof typeof CLUSTER_SETTINGS_FIELDS> = new Set([
  'servers',
  'seed',
  'election',
  'heartbeat',
  'latency',
  'loss',
  'noOpOnElection',
  'checkQuorum',
  'preVote',
]);

/** The choices that are unsafe without another switch. */
const SAFEGUARDS = [
  { setting: 'membership', choice: 'single', safeguard: 'commitBeforeChange' },
  { setting: 'reads', choice: 'lease', safeguard: 'stickiness' },
] as const;

type Form = RawFormInput<typeof CLUSTER_SETTINGS_FIELDS>;

/** Ticks the safeguard of a choice that has just been made. It can be cleared again. */
function withSafeguards(before: Form, after: Form): Form {
  const made = SAFEGUARDS.filter(({ setting, choice }) => after[setting] === choice && before[setting] !== choice);
  return { ...after, ...Object.fromEntries(made.map(({ safeguard }) => [safeguard, true])) };
}

interface FormProps {
  readonly form: Form;
  readonly onChange: (form: Form) => void;
}

function useLabels() {
  const { settings, settingsHelp } = useFeatureTexts(getDialogTexts).dialogs;
  return { ...settings, ...settingsHelp, ...settings.switches };
}

/** Dialog for the cluster's size, timing, network and rules. Applying it edits a script, or opens a what-if. */
export default function ClusterSettingsDialog() {
  const texts = useTexts();
  const labels = useLabels();
  const [scenario] = useState(() =>
    toScenarioWithActions(appStore.getState().scenario, currentTimeline(appStore.getState())),
  );
  const [form, setForm] = useState(() => toRawFormInput(CLUSTER_SETTINGS_FIELDS, getScenarioSettings(scenario)));
  const [broken, setBroken] = useState(scenario.broken ?? []);
  const [rules, setRules] = useState(scenario.rules ?? {});
  const [isScript] = useState(() => doSettingsWriteLines(appStore.getState()));
  const [problems, setProblems] = useState<readonly string[]>([]);

  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = parseFormInput(CLUSTER_SETTINGS_FIELDS, form, labels, texts);
    if ('problems' in read) return setProblems(read.problems);
    const change = (current: Scenario): Scenario => withCustomRules(withSettings(current, read.values, broken), rules);
    const changed = change(scenario);
    const changes = describeSettingChanges(scenario, changed, texts);
    if (changes.length === 0) return closeDialog();

    applySettings(change, texts.branches.variant.name(changes), (refused) => {
      if (refused.length > 0) setProblems(refused);
      else closeDialog();
    });
  };

  const formProps: FormProps = { form, onChange: (changed) => setForm(withSafeguards(form, changed)) };
  return (
    <ModalDialog title={labels.title} wide>
      <form onSubmit={apply}>
        <NewClusters />
        <p className="window-note">{isScript ? labels.aboutScript : labels.about}</p>
        <Groups isCommon {...formProps} />
        <details className="window-group more-settings">
          <summary>{labels.more}</summary>
          <Groups isCommon={false} {...formProps} />
        </details>
        {scenario.secret !== true && <BrokenRules broken={broken} onChange={setBroken} />}
        <CustomRules all={scenario.rules ?? {}} kept={rules} onChange={setRules} />
        <DialogFooter problems={problems} submitLabel={labels.apply} />
      </form>
    </ModalDialog>
  );
}

/** The buttons that start a new cluster. They replace the run at once, whatever the form says. */
function NewClusters() {
  const store = appStore.getState();
  const context = createCommandContext(getWorldAtCursor(store), store);
  const { groups } = context.texts.menus;
  const start = ({ run }: UiCommand): void => {
    closeDialog();
    closeRoute();
    run();
    if (!hasSceneWork(store) || isPresentationMode(store)) return;

    const action = { label: context.texts.menus.work, run: () => openDialog({ kind: 'work' }) };
    store.setNotice({ kind: 'info', text: getDialogTexts(store.language).dialogs.work.sceneIsKept, action });
  };

  return (
    <fieldset className="window-group new-clusters">
      <legend>{groups.newCluster}</legend>
      <div className="live-buttons">
        {listNewClusterCommands(context, context.texts.dialogs.newClusters).map((command) => (
          <Button key={command.id} variant="secondary" onClick={() => start(command)}>
            {command.label}
          </Button>
        ))}
      </div>
    </fieldset>
  );
}

type CustomRuleSources = NonNullable<Scenario['rules']>;

interface CustomRulesProps {
  readonly all: CustomRuleSources;
  readonly kept: CustomRuleSources;
  readonly onChange: (kept: CustomRuleSources) => void;
}

/** Lists the scenario's custom rules. Clearing one puts Raft's own rule in its place. */
function CustomRules({ all, kept, onChange }: CustomRulesProps) {
  const { variant } = useTexts().branches;
  const rules = Object.entries(all);
  if (rules.length === 0) return null;

  const keep = (name: string, isKept: boolean): void =>
    onChange(Object.fromEntries(rules.filter(([other]) => (other === name ? isKept : other in kept))));
  return (
    <fieldset className="window-group not-raft">
      <legend>{variant.customRules}</legend>
      {rules.map(([name, source]) => (
        <CheckboxField
          key={name}
          label={`${name}: ${source}`}
          checked={name in kept}
          onChange={(isKept) => keep(name, isKept)}
        />
      ))}
    </fieldset>
  );
}

function withCustomRules({ rules: _, ...scenario }: Scenario, rules: CustomRuleSources): Scenario {
  return Object.keys(rules).length === 0 ? scenario : { ...scenario, rules };
}

interface GroupsProps extends FormProps {
  /** Whether to show the common settings of each group, or the others. */
  readonly isCommon: boolean;
}

function Groups(props: GroupsProps) {
  return (
    <div className="window-columns">
      <div>
        <Group name="cluster" {...props} />
        <Group name="timers" {...props} />
        <Group name="network" {...props} />
      </div>
      <Group name="rules" {...props} />
    </div>
  );
}

function Group({ name, isCommon, ...formProps }: GroupsProps & { readonly name: keyof typeof GROUPS }) {
  const labels = useLabels();
  const names = GROUPS[name].filter((setting) => COMMON_SETTINGS.has(setting) === isCommon);
  return (
    <fieldset className="window-group">
      <legend>{labels[name]}</legend>
      {name === 'rules' && isCommon && <PresetField {...formProps} />}
      {names.map((setting) => {
        const guarded = SAFEGUARDS.find(({ safeguard }) => safeguard === setting);
        const isNeeded = guarded !== undefined && formProps.form[guarded.setting] === guarded.choice;
        return (
          <Fragment key={setting}>
            <FormFields fields={CLUSTER_SETTINGS_FIELDS} names={[setting]} labels={labels} {...formProps} />
            {isNeeded && <p className="window-note">{labels.safeguards[guarded.choice]}</p>}
          </Fragment>
        );
      })}
    </fieldset>
  );
}

/** Selects a preset, which sets all Raft switches at once. */
function PresetField({ form, onChange }: FormProps) {
  const texts = useTexts();
  const labels = useLabels();
  const localize = useSceneTextLocalizer();

  const read = parseFormInput(SWITCHES, form, labels, texts);
  const preset = 'values' in read ? findMatchingPreset(read.values) : null;
  const presets = PRESETS.map(({ id, title }) => ({ value: id, label: localize(title) }));

  return (
    <>
      <SelectField
        label={labels.preset}
        value={preset?.id ?? ''}
        options={preset === null ? [{ value: '', label: labels.ownChoice }, ...presets] : presets}
        onChange={(id) => {
          const chosen = PRESETS.find((other) => other.id === id);
          if (chosen !== undefined) onChange({ ...form, ...toRawFormInput(SWITCHES, chosen.raft) });
        }}
      />
      {preset?.id === 'etcd' && <p className="window-note">{labels.etcdDifferences}</p>}
    </>
  );
}

interface BrokenProps {
  readonly broken: readonly BrokenRuleName[];
  readonly onChange: (broken: readonly BrokenRuleName[]) => void;
}

type GroupName = keyof typeof BROKEN_RULE_GROUPS;

function BrokenRules(props: BrokenProps) {
  const labels = useLabels();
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
  const texts = useTexts();
  const labels = texts.dialogs.settings;
  const names = Object.keys(BROKEN_RULE_GROUPS[group]) as BrokenRuleName[];
  const [isOpen] = useState(() => names.some((name) => broken.includes(name)));

  return (
    <details open={isOpen}>
      <summary>{labels.brokenGroups[group]}</summary>
      {names.map((name) => (
        <div key={name} className="broken-rule">
          <CheckboxField
            label={labels.brokenRule(
              texts.brokenRules[name],
              texts.ruleTitle(getBrokenRule(name).breaks),
              describeBrokenRuleCost(name, texts),
            )}
            checked={broken.includes(name)}
            onChange={(checked) =>
              onChange(BROKEN_RULE_NAMES.filter((other) => (other === name ? checked : broken.includes(other))))
            }
          />
          <FeatureSlot at="rule" goal={{ kind: 'anyRule' }} breaking={name} what={texts.brokenRules[name]} />
        </div>
      ))}
    </details>
  );
}
