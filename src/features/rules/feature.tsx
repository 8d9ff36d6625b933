import { lazyModule } from '#base/lazy-module.ts';
import { allowsRuleChanges } from '#engine/cluster/run-traits.ts';
import { CUSTOM_RULE_NAMES, CUSTOM_RULES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { Button } from '#page/controls/button.tsx';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { leaveCourse } from '#page/scene/playlist.ts';
import { buildScenarioLinkHash } from '#page/sharing/write-link.ts';
import { createCommand } from '#page/store/command.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { solvedRules } from './state/solved-rules.ts';
import { getRuleLabels } from './texts/labels.ts';

declare module '#page/store/types.ts' {
  interface ScenarioOriginParams {
    /** A counterexample to a custom rule, or a plain cluster that uses the rule of an `exercise`. */
    rule: { readonly exercise?: CustomRuleName };
  }
}

const editor = lazyModule(() => import('./state/editor.ts'));
const rulePane = lazyModule(() => import('./view/rule-pane.tsx'), [editor]);
const RulePane = lazyComponent(rulePane.load);
const LectureButtons = lazyComponent(
  () => import('./view/lecture-buttons.tsx'),
  'component',
  () => null,
);

function changeRule(name: CustomRuleName): void {
  void editor.load().then((loaded) => loaded.changeRule(name));
}

/** Without the name of a rule, opens the first unsolved exercise. */
async function openExercise(name?: string): Promise<void> {
  (await editor.load()).openExercise(CUSTOM_RULE_NAMES.find((ruleName) => ruleName === name));
}

function writeRule(): void {
  leaveCourse();
  void openExercise();
}

/** The rules feature: the user writes one of Raft's rules, and the search looks for a run in which it fails. */
export const rulesFeature: Feature = {
  slots: {
    side: RulePaneSlot,
    speakerTools: RulePaneSlot,
    exercises: lazyComponent(() => import('./view/exercise-card.tsx')),
    decision: ChangeRuleButton,
  },
  getLayoutNeeds: (state) => {
    const layout = state.ruleEditor?.layout;
    return layout === undefined ? null : { side: layout === 'full' ? 'cover' : 'editor' };
  },
  commands: ({ kind }, { store, why }) => {
    const labels = getRuleLabels(store.language);
    if (kind !== 'cluster') return [];
    return [
      createCommand('writeRule', labels.write, writeRule, { description: labels.aboutWrite }),
      ...(isSmallProtocol(store.scenario) ? [] : CUSTOM_RULE_NAMES).map((name) =>
        createCommand(`rule.${name}`, labels.changeThis(labels.rules[name]), () => changeRule(name), {
          palette: 'broken',
          reasonIfNot: allowsRuleChanges(store.scenario) ? null : why.notInCode,
        }),
      ),
    ];
  },
  getCourseSteps: () => ({ kind: 'rule', open: openExercise, solved: solvedRules }),
  openWork: { rules: (text, id) => void editor.load().then((loaded) => loaded.openSavedRule(text, id)) },
  onArrowKey: (direction) => editor.peek()?.handleArrowKey(direction) ?? false,
  openLink: async (place, context) =>
    place.linkOptions.rule === undefined ? place : (await editor.load()).withLinkedRule(place, context),
  getLinkHash: (view, content) => {
    const rule = content.state.ruleEditor?.name;
    const isUsed = rule !== undefined && content.state.scenario.rules?.[rule] !== undefined;
    return isUsed ? buildScenarioLinkHash({ ...view, rule }, content) : null;
  },
};

function RulePaneSlot() {
  const isOpen = useAppState((state) => state.ruleEditor !== undefined);
  const isSpeaker = useAppState((state) => state.linkOptions.mode === 'speaker');
  return isOpen ? <RulePane /> : isSpeaker && <LectureButtons onChange={changeRule} />;
}

function ChangeRuleButton({ rule }: FeatureSlotProps['decision']) {
  const labels = useFeatureTexts(getRuleLabels);
  const name = CUSTOM_RULE_NAMES.find((ruleName) => CUSTOM_RULES[ruleName].decides === rule);
  const hasCode = useAppState(({ scenario }) => scenario.code !== undefined);
  return name !== undefined && !hasCode && <Button onClick={() => changeRule(name)}>{labels.change}</Button>;
}
