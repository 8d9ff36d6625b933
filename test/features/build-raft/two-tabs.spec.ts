import { inflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import * as fc from 'fast-check';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import { messages } from '#features/build-raft/texts/en/index.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { en } from '../../english.ts';
import { firstSeed, sampleSize } from '../../level.ts';

const { build } = messages;

const getEditor = (tab: Page) => tab.getByLabel(en.listing.editing.editor);
const getFirstLine = (tab: Page) => getEditor(tab).locator('.cm-line').first();

async function runCommand(tab: Page, query: string): Promise<void> {
  await tab.keyboard.press('Control+k');
  await tab.getByRole('dialog').getByRole('combobox').fill(query);
  await tab.keyboard.press('Enter');
}

async function openLab(tab: Page, step = 1): Promise<void> {
  await tab.goto(`./#/build/${step}`);
  await expect(tab.getByRole('button', { name: build.stepList(step, LAST_STEP) })).toBeVisible();
  await expect(tab.locator('.build-task')).toBeVisible();
  await waitUntilIdle(tab);
}

/** Puts a comment at the top of the open program. */
async function addNote(tab: Page, note: string): Promise<void> {
  await getEditor(tab).press('Control+Home');
  await tab.keyboard.insertText(`# ${note}\n`);
}

async function expectNotes(tab: Page, notes: readonly string[]): Promise<void> {
  await getEditor(tab).press('Control+Home');
  const lines = getEditor(tab).locator('.cm-line', { hasText: /^# note/ });
  await expect(lines).toHaveText(notes.map((note) => `# ${note}`));
}

/** Uses up the browser's real quota, to the last character. */
function fillStorage(tab: Page): Promise<void> {
  return tab.evaluate(() => {
    let filler = localStorage.getItem('filler') ?? '';
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem('filler', filler + 'x'.repeat(size));
        filler += 'x'.repeat(size);
      } catch {
        // Half as much may still fit.
      }
    }
  });
}

const freeStorage = (tab: Page) => tab.evaluate(() => localStorage.removeItem('filler'));
const readStored = (tab: Page) => tab.evaluate(() => localStorage.getItem('raftlight.programs') ?? '');

/** Returns the scenario in the address as text, or nothing while the address holds no run. */
function unpackAddress(tab: Page): string {
  const [, packed] = /#\/run\/v\d+\.([\w-]+)/.exec(tab.url()) ?? [];
  return packed === undefined ? '' : inflateRawSync(Buffer.from(packed, 'base64url')).toString();
}

test('a tab follows what another types in the lab, also after Back', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await openLab(tab);
  await addNote(other, 'note 1');
  await expectNotes(page, ['note 1']);

  await openLab(page, 2);
  await addNote(page, 'note 2');
  await expectNotes(other, ['note 2', 'note 1']);

  await expect(async () => {
    await page.goBack();
    await expect(page.getByRole('heading', { name: build.steps.ask.title })).toBeVisible({ timeout: 2000 });
  }).toPass();
  await expectNotes(page, ['note 2', 'note 1']);
  await expect.poll(() => page.evaluate(() => String(history.state))).toContain('# note 2');
});

test('a script keeps the focus while the code editor is open', async ({ page }) => {
  await page.goto('./#/run?servers=3&at=300ms');
  await waitUntilIdle(page);
  await runCommand(page, en.menus.editCode);
  await expect(getEditor(page)).toBeFocused();
  await page.getByRole('button', { name: en.actionBar.script, exact: true }).click();

  const script = page.locator('.script-editor .cm-content');
  await expect(script).toBeFocused();
  for (const line of ['S1 wins', 'S1 crashes']) {
    await page.keyboard.type(`${line}\n`);
    await waitUntilIdle(page);
    await expect(script).toBeFocused();
  }
  await expect(script).toContainText('S1 crashes');
});

const ACTIONS = ['type', 'undo', 'changeStep', 'reload', 'back', 'editRaft', 'receive', 'fullStorage'] as const;

/** Each sequence has every action, in a random order and in random tabs. */
const sequences = await fc.sample(
  fc.record({
    actions: fc.shuffledSubarray([...ACTIONS], { minLength: ACTIONS.length }),
    tabs: fc.array(fc.boolean(), { minLength: ACTIONS.length, maxLength: ACTIONS.length }),
  }),
  { seed: firstSeed(), numRuns: sampleSize(1, 6) },
);

for (const [index, { actions, tabs }] of sequences.entries()) {
  test(`random use ${index + 1} of the lab in two tabs leaves each text where it was written`, {
    tag: '@release',
  }, async ({ page, context }) => {
    test.slow();
    const second = await context.newPage();
    for (const tab of [page, second]) {
      tab.on('dialog', (dialog) => void dialog.accept());
      await openLab(tab);
    }

    // The first text becomes the link that is received later.
    await getEditor(page).press('Control+a');
    await page.keyboard.insertText(`# handed in\n${getSolution(1)}`);
    await expect(page.getByRole('button', { name: build.next, exact: true })).toBeVisible();
    await expect.poll(() => unpackAddress(page)).toContain('# handed in');
    const link = page.url();

    const labNotes: string[] = [];
    const otherNotes: string[] = [];
    const typeInLab = async (tab: Page): Promise<void> => {
      labNotes.unshift(`note ${labNotes.length}`);
      await addNote(tab, labNotes[0] ?? '');
    };
    const typeElsewhere = async (tab: Page): Promise<void> => {
      otherNotes.unshift(`elsewhere ${otherNotes.length}`);
      await addNote(tab, otherNotes[0] ?? '');
      await openLab(tab);
    };

    const play: Record<(typeof ACTIONS)[number], (tab: Page, other: Page) => Promise<unknown>> = {
      type: typeInLab,
      undo: async (tab) => {
        await getEditor(tab).press('Control+End');
        await addNote(tab, 'note to undo');
        await tab.keyboard.press('Control+z');
      },
      changeStep: (tab) => openLab(tab, 2),
      reload: (tab) => tab.reload(),
      back: async (tab) => {
        await openLab(tab, 3);
        await typeInLab(tab);
        await tab.goBack();
      },
      editRaft: async (tab) => {
        await tab.goto('./#/run?servers=3&at=200ms');
        await expect(tab.locator('.build-card')).toBeHidden();
        await runCommand(tab, en.menus.editCode);
        await getEditor(tab).press('Control+z');
        await typeElsewhere(tab);
      },
      receive: async (tab) => {
        await tab.goto(link);
        await expect(tab.getByText(build.received)).toBeVisible();
        await tab.getByRole('button', { name: en.listing.editing.edit, exact: true }).click();
        await getEditor(tab).press('Control+Home');
        await expect(getFirstLine(tab)).toHaveText('# handed in');
        await typeElsewhere(tab);
      },
      fullStorage: async (tab, other) => {
        await fillStorage(tab);
        await typeInLab(tab);
        await expect(tab.locator('.notice-area')).toContainText(en.missing.notSaved);
        await tab.reload();
        await expectNotes(tab, labNotes);
        await freeStorage(other);
      },
    };

    await typeInLab(page);
    await expectNotes(second, labNotes);
    for (const [position, action] of actions.entries()) {
      const [tab, other] = tabs[position] === true ? [page, second] : [second, page];
      await test.step(action, async () => {
        await tab.bringToFront();
        await play[action](tab, other);
        await waitUntilIdle(tab);
        for (const each of [tab, other]) await expectNotes(each, labNotes);
      });
    }

    const programs = JSON.parse(await readStored(page)) as { text: string }[];
    const firstLines = programs.map(({ text }) => text.split('\n')[0]);
    expect(firstLines.toSorted()).toEqual([labNotes[0], ...otherNotes].map((note) => `# ${note}`).toSorted());
  });
}
