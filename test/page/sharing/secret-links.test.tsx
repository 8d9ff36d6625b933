import { render, screen } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { changeScene } from '#features/lecture/editor/scene-edits.ts';
import { Headline } from '#page/headline/headline.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { getBranchScenario } from '#page/store/branches/branching.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { openVariant } from '#page/store/branches/variants.ts';
import { getVisibleBrokenRules } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun } from '../page.tsx';

const RULE = 'commitOldTerm';
const TITLE = en.ruleTitle(getBrokenRule(RULE).breaks);

beforeEach(() => {
  openDefaultRun({}, 300);
  openVariant((scenario) => ({ ...scenario, broken: [RULE] }), en.branches.variant.rule(TITLE, true));
});

async function openAsStudent(): Promise<void> {
  const hash = await buildLinkHash();
  openDefaultRun();
  expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
}

function expectRuleHiddenInAllBranches(): void {
  for (const branch of app().branches) {
    expect(branch.name).not.toContain(TITLE);
    expect(getVisibleBrokenRules(getBranchScenario(app(), branch))).toEqual([]);
  }
}

it('names a hidden rule neither in the headline nor in the name of the what-if', async () => {
  changeScene({ secret: true });
  await openAsStudent();

  const { container } = render(<Headline />);
  await screen.findByText(en.branches.received.tag);
  expect(container).not.toHaveTextContent(TITLE);
  expectRuleHiddenInAllBranches();
});

it('does not lead back to an original that shows the hidden rule', async () => {
  openDefaultRun({ broken: [RULE] }, 300);
  openVariant((scenario) => ({ ...scenario, seed: 5 }), 'seed');
  changeScene({ secret: true });
  await openAsStudent();
  expectRuleHiddenInAllBranches();
});

it.each([
  ['Raft', 3, 1],
  ['an earlier run with the same rule', 3, 2],
  ['a later run with the same rule', 2, 3],
])('hides the rule in a comparison with %s', async (_, secretId, otherId) => {
  openVariant((scenario) => ({ ...scenario, seed: 5 }), TITLE);
  app().switchBranch(secretId);
  changeScene({ secret: true });
  compareWith(otherId);
  await openAsStudent();

  expect(app().branches).toHaveLength(2);
  expectRuleHiddenInAllBranches();
});
