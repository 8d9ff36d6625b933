import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../english.ts';
import { sampleCases } from '../level.ts';
import { ANY, inOrder, patternOf, startingWith } from '../text-patterns.ts';
import { findAxeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixture.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorStep, getPageScenario, getStateHash, openPage } from './raftlight.ts';
import { dragTo, locateMark, locateRow } from './story-pane.ts';

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 } });

const labels = en.scriptEditor;
const REFUSED = 'S1 wins\nS2 appends x=1';
const getEditor = (page: Page) => page.getByRole('textbox', { name: en.actionBar.script, exact: true });
const getLines = (page: Page) => page.locator('.cm-line');
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const toHash = (script: string): string => `#/run?script=${encodeURIComponent(script)}`;

test('the logs of a slide are on the projector in five inputs, and a refused line is an attempt', async ({ page }) => {
  await openPage(page, '');
  await click(page, en.actionBar.script);
  await expect(getEditor(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('A: 1 1 2\nB: 1 1\nC: 1\nC wins');
  await expect(getEditor(page)).toContainText(labels.logs.possible);
  await click(page, en.menus.present);
  await click(page, en.present.presentation);
  await expect(page.locator('.presentation .region-logs')).toBeVisible();
  expect((await getPageScenario(page)).servers).toMatchObject(
    [[1, 1, 2], [1, 1], [1]].map(({ length }) => ({ state: { log: { length } } })),
  );

  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.headline-main')).toHaveText(en.scriptTexts.stops.notElected.replace('{server}', 'C'));
  await expect(page.locator('.headline')).toContainText(en.scenePlayback.attempt);
  await expect(page.locator('.headline')).toContainText('more up to date');
});

for (const isPhone of sampleCases([true, false], 2, 'release')) {
  test.describe(isPhone ? 'on a phone' : 'on a laptop', () => {
    if (isPhone) test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

    test('Figure 8 is built by pointer, has a link, and leads on to the lost entry', async ({ page, browser }) => {
      await openPage(page, '');
      if (isPhone) {
        await page.locator('.topbar [aria-haspopup="menu"]:visible').last().click();
        await page.getByRole('menuitem', { name: en.actionBar.script }).click();
      } else await click(page, en.actionBar.script);
      await click(page, labels.examples);
      await click(page, labels.empty);

      const steps = [
        'A becomes leader',
        'A appends x=1',
        'A crashes',
        'C becomes leader',
        'C appends x=2',
        'C crashes',
        'A restarts',
        'A becomes leader',
        'A replicates to B',
      ];
      for (const step of steps) await page.locator('.script-next').getByRole('button', { name: step }).click();
      await page.locator('.region [data-server]').first().click();
      await page.getByRole('menuitem', { name: 'A commits x=1' }).click();
      await expect(getEditor(page)).toContainText(labels.refused);

      await click(page, en.transport.stepBack);
      const hash = await getStateHash(page);
      const fresh = await browser.newPage();
      await click(page, en.topbar.share);
      const link = page.locator('input.share-link');
      await expect(link).toHaveValue(/#\/run/);
      await fresh.goto(await link.inputValue());
      await page.keyboard.press('Escape');
      await expect(fresh.locator('.script-current')).toHaveText('A replicates to B');
      expect(await getStateHash(fresh)).toBe(hash);
      expect(await getLines(fresh).allTextContents()).toEqual(['servers: A B C', ...steps, 'A commits x=1']);
      await fresh.close();

      await click(page, labels.whatIf);
      await expect(getEditor(page)).toContainText('does not have x=1', { timeout: 30_000 });
      await expect(page.locator('.script-violation').last()).toContainText('committed');
      expect((await getPageScenario(page)).broken).toEqual(['commitOldTerm']);
      await expect(page.getByRole('main')).not.toContainText(patternOf(en.story.deviations.other));
    });
  });
}

test('a refused line can be done anyway, which marks the run', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openPage(page, toHash('S1 times out\nS3 times out\nS2 votes for S1\nS2 votes for S3'));
  await expect(page.getByRole('button', { name: labels.whatIf })).toBeVisible();
  await click(page, labels.anyway);
  await expect(page.locator('.script-current')).toHaveText('S2 votes for S3 anyway');
  await expect(page.getByText(en.topbar.notRaft, { exact: true }).first()).toBeVisible();
});

test('typed text survives a mistake, a reload, an example and Back', { tag: '@fresh' }, async ({ page }) => {
  await openPage(page, toHash('S1 wins'));
  await expect(getEditor(page)).toBeFocused();
  await page.keyboard.type('\nS1 app');
  await expect(page.getByRole('option', { name: 'S1 appends x=1' })).toBeVisible();
  await expect(page.locator('.script-mistake')).toHaveCount(0);
  await expect(page.locator('.cm-tooltip-autocomplete-disabled')).toHaveCount(0);
  await page.keyboard.press('Tab');
  await page.keyboard.type('\nS1 <b>\nS2 cr');
  await expect(page.locator('.script-mistake')).toHaveCount(1);

  const typed = ['S1 wins', 'S1 appends x=1', 'S1 <b>', 'S2 cr'];
  await page.reload();
  await expect(getLines(page)).toHaveText(typed);
  await click(page, labels.examples);
  await expect.poll(() => page.evaluate(() => String(history.state))).toContain('S2 cr');
  await click(page, labels.titles.figure8);
  await expect.poll(() => page.evaluate(() => String(history.state))).toContain(labels.titles.figure8);
  await page.goBack();
  await expect(getLines(page)).toHaveText(typed);

  await click(page, labels.examples);
  await expect(page.getByRole('button', { name: labels.titles.figure8, exact: true })).toBeVisible();
  expect(await findAxeViolationsInBothThemes(page, '.script-pane')).toEqual([]);

  await page.keyboard.press('Escape');
  await runPaletteCommand(page, en.menus.work);
  await expect(page.getByRole('dialog').getByText('S1 wins … S2 cr')).toBeVisible();
});

test('a dropped script opens in the editor, is shared as Markdown, and plays on as a what-if', async ({ page }) => {
  await openPage(page, '');
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'mine.raft'));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, REFUSED);
  await expect(getEditor(page)).toContainText(fillTemplate(en.scriptTexts.remarks.notLeader, { server: 'S2' }));

  await click(page, en.topbar.share);
  await expect(page.getByLabel(labels.markdown)).toHaveValue(/✗ S2 is not the leader\.\n```\n\n\[.*#\/run/);
  await page.keyboard.press('Escape');

  await click(page, en.transport.play);
  await expect(page.locator('.transport-position')).toContainText(en.whatIfNames.playsOn);
  await getLines(page).first().click();
  await expect(page.locator('.transport-position')).toContainText(en.actionBar.lineOf(1, 2));
});

test('Send proposes a command that no line has, and a mistake says that it stops the script', async ({ page }) => {
  await openPage(page, toHash('S1 wins\nS1 appends y=1\nS1 appends x=2'));
  await getLines(page).first().click();
  await click(page, en.actionBar.sendShort('y=3'));
  await expect(getLines(page).nth(1)).toHaveText('S1 appends y=3');

  await getEditor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText('S1 wins\nD crashes\nS1 crashes');
  await expect(page.locator('.script-mistake')).toContainText(labels.stops);
});

test('a script in a playlist is presented line by line, and leads on to the next scene', { tag: '@release' }, async ({
  page,
}) => {
  await openPage(page, toHash('# Mine\nS2 appends x=1'));
  await expect(getEditor(page)).toContainText(labels.refused);
  const scenes = [{ id: 'own-1', minutes: 2, scenario: await getPageScenario(page) }, 'same-log'];
  const buffer = Buffer.from(JSON.stringify({ raftlightPlaylist: 1, scenes }));

  await page.goto('/#/learn/playlists');
  await page
    .locator('.teach-new input[type="file"]')
    .setInputFiles({ name: 'list.json', mimeType: 'application/json', buffer });
  await expect(page.locator('.contents-item')).toHaveCount(2);
  await page.keyboard.press('f');
  await expect(page.locator('.presentation .region-logs')).toBeVisible();

  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.headline-main')).toHaveText(
    fillTemplate(en.scriptTexts.stops.lineFails, { line: 'S2 appends x=1' }),
  );
  await expect(page.locator('.headline')).toContainText(
    fillTemplate(en.scriptTexts.remarks.notLeader, { server: 'S2' }),
  );
  await page.keyboard.press('ArrowRight');
  await expect.poll(async () => (await getPageScenario(page)).title).toBe('Same log, same state');
});

test('the route for drawn logs opens the editor, which judges a leader too', { tag: '@release' }, async ({ page }) => {
  await openPage(page, '#/practise/logs');
  await click(page, labels.logs.show);
  await expect(getEditor(page)).toContainText('S1 becomes leader in term 1');
  await click(page, en.scriptEditor.backToLogs);
  await expect(getLines(page).first()).toContainText('S1: ');
  await getEditor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText('A: -\nB: 1 2\nC: 1 3\nleader: A in term 4');
  await expect(getEditor(page)).toContainText(labels.logs.leaderCannotWin);
  await expect(page.locator('.log-answer h2')).toHaveText(labels.logs.unreachable);
});

test('several lines from an on-screen keyboard stay apart, also next to a note', async ({ page }) => {
  await openPage(page, toHash('S1: 1 1\nS2: 1'));
  await getEditor(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(' 1\nS3: 1\nS4: 1');
  await expect.poll(async () => (await getPageScenario(page)).script?.text).toBe('S1: 1 1\nS2: 1 1\nS3: 1\nS4: 1');
});

test('logs with a mistake get no table, and no suggestion covers the verdict on logs', async ({ page }) => {
  await openPage(page, toHash('S1: 1 1 3\nS2: 1 1'));
  await expect(page.locator('.log-answer svg')).toBeVisible();
  await getEditor(page).press('ControlOrMeta+End');
  await page.keyboard.type('\nS3: 1 1');
  await expect(page.locator('.log-answer tr')).toHaveCount(3);
  await expect(page.getByRole('listbox')).toHaveCount(0);

  await page.keyboard.type('\nS4: 1 2 3');
  await expect(page.locator('.log-answer')).toHaveText(labels.logs.mistake);
  await page.keyboard.press('Backspace');
  await expect(page.locator('.log-answer tr')).toHaveCount(4);
});

test('a question about logs has the same heading on a tablet as on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPage(page, toHash('S1: 1 1\nS2: 1 1\nS3: 1\nis entry 2 committed?'));
  const heading = page.locator('.log-answer h2');
  await expect(heading).toContainText('S1 and S2');
  const answer = await heading.innerText();

  await page.setViewportSize({ width: 768, height: 1024 });
  await expect(page.locator('.live-tablet .log-answer h2')).toHaveText(answer);
  await expect(page.locator('.headline-main')).toBeHidden();
});

test('the single file has the editor, offline', async ({ browser }) => {
  const page = await browser.newPage({ offline: true });
  await page.goto(pathToFileURL('dist/raftlight.html').href + toHash(REFUSED));
  await expect(getEditor(page)).toContainText(fillTemplate(en.scriptTexts.remarks.notLeader, { server: 'S2' }));
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex');
  await page.close();
});

test('the position stays at the line that stopped the script', async ({ page }) => {
  await openPage(page, '');
  await click(page, en.actionBar.script);
  await expect(getEditor(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(`${REFUSED}\nS1 crashes\nS1 restarts`);
  await expect(page.locator('.transport-position')).toContainText(en.actionBar.lineOf(2, 4));

  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('S1 wins\nS1 crashes\nwho can win?');
  await expect(page.locator('.transport-position')).toContainText(en.actionBar.lineOf(3, 3));
});

test('the last line stays in view when the editor shrinks', async ({ page }) => {
  await openPage(page, toHash(`${'S1 crashes\nS1 restarts\n'.repeat(15)}S1 wins`));
  await expect(getEditor(page)).toBeFocused();
  await click(page, labels.help);
  await expect(getLines(page).last()).toBeInViewport({ ratio: 0.9 });
});

for (const wayBack of [labels.backToRun, en.topbar.watch]) {
  test(`"${wayBack}" returns to the run that a script has replaced`, async ({ page }) => {
    await openPage(page, '');
    await page.getByRole('button', { name: startingWith(en.actionBar.crash('S1')) }).click();
    await click(page, en.actionBar.script);
    await expect(getEditor(page)).toBeFocused();
    await click(page, wayBack);
    await expect(getEditor(page)).toBeHidden();
    await expect(page.getByRole('button', { name: startingWith(en.actionBar.restart('S1')) }).first()).toBeVisible();
  });
}

test('soft line breaks become lines, from an on-screen keyboard and from the clipboard', async ({ page }) => {
  await openPage(page, '');
  await click(page, en.actionBar.script);
  await expect(getEditor(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText('servers: 5\vS2 wins');
  await getEditor(page).evaluate((editor) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '\vS2 crashes\u2028S3 wins');
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await expect(getLines(page)).toHaveText([/servers: 5/, /S2 wins/, /S2 crashes/, /S3 wins/]);
});

test('what was clicked opens as a script, which can be changed and shared', { tag: '@release' }, async ({
  page,
  browser,
}) => {
  const goTo = async (ms: number): Promise<void> => {
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('combobox').fill(`${ms} ms`);
    await page.getByRole('option', { name: en.palette.goToTime(String(ms)) }).click();
  };
  const actions = page.getByRole('group', { name: en.actionBar.region, exact: true });

  await openPage(page, '#/run?servers=5&seed=10');
  await goTo(500);
  await actions.getByRole('button', { name: /^Crash S/ }).click();
  await goTo(1500);
  await actions.getByRole('button', { name: /^Send/ }).first().click();
  await goTo(1800);
  await actions.getByRole('button', { name: en.actionBar.partition, exact: true }).click();
  await page.getByRole('menuitem', { name: patternOf(en.actionBar.isolateLeader(ANY)) }).click();
  await goTo(2800);
  await actions.getByRole('button', { name: /^Heal/ }).click();
  await goTo(3300);

  await click(page, en.actionBar.script);
  await expect(getEditor(page)).toContainText(inOrder('crashes', 'becomes leader', 'commits', 'is isolated', 'heal'));
  await getLines(page).filter({ hasText: ' commits ' }).click();
  await page.keyboard.press('End');
  await page.keyboard.type('7');
  await expect(page.locator('.region-logs')).toContainText('x=17');

  await click(page, en.topbar.share);
  const link = page.locator('input.share-link');
  await expect(link).toHaveValue(/#\/run/);
  const fresh = await browser.newPage();
  await fresh.goto(await link.inputValue());
  await expect(fresh.locator('.script-current')).toHaveText(/commits x=17/);
  expect((await getPageScenario(fresh)).script?.text).toBe((await getPageScenario(page)).script?.text);
  expect(await getStateHash(fresh)).toBe(await getStateHash(page));
  await fresh.close();
});

test('a broken rule is found by what it does, and a mistake in the last line shows after a pause', async ({ page }) => {
  await openPage(page, toHash('servers: A B C'));
  await getEditor(page).press('ControlOrMeta+End');
  await page.keyboard.type('\nbreak: more than once');
  await page.getByRole('option').filter({ hasText: en.brokenRules.voteTwice }).click();
  await expect(getLines(page).last()).toHaveText('break: voteTwice');

  await page.keyboard.type('\nA sings');
  await expect(page.locator('.script-mistake')).toContainText('sings');

  await page.keyboard.type('\nB crahses # a comment');
  await page.locator('.script-mistake').last().getByRole('button', { name: labels.correct }).click();
  await expect(getLines(page).last()).toHaveText('B crashes # a comment');
});

test('the page keeps drawing while it compiles a script with many questions', { tag: '@release' }, async ({ page }) => {
  await openPage(page, '');
  const rounds = Array.from({ length: 400 }, (_, index) => `S1 appends y=${index}\ncan k be lost?`);
  const hash = toHash(['servers: 9', 'S1 wins', 'S1 appends k', ...rounds].join('\n'));

  const frames = await page.evaluate(async (link) => {
    location.hash = link;
    let count = 0;
    for (; document.querySelector('.cm-line') === null; count++) await new Promise(requestAnimationFrame);
    return count;
  }, hash);
  expect(frames).toBeGreaterThan(20);
  expect((await getPageScenario(page)).script?.lines.length).toBeGreaterThan(100);
});

test('an exercise hides the answer until asked, and an ending becomes lines of the script', async ({ page }) => {
  await openPage(page, toHash('answers: hidden\nA: 1 1\nB: 1 2\nC: 1'));
  const answer = page.getByRole('region', { name: en.scriptTexts.logs.title });
  await expect(answer.getByRole('row')).toHaveCount(3);
  await expect(answer).not.toContainText(en.scriptTexts.logs.canWin);

  await click(page, labels.logs.reveal);
  await expect(answer.getByRole('row').first()).toContainText(en.scriptTexts.logs.cellVerdicts.open);
  await answer.locator('[data-open-entry="2 2"]').press('Enter');
  await expect(answer).toContainText('x=1 stands for a new write');
  expect(await findAxeViolationsInBothThemes(page, '.log-answer')).toEqual([]);

  const lost = answer.getByRole('region', { name: en.whyAnswers.fate.titles.lost });
  await lost.getByRole('button', { name: labels.logs.addLines }).click();
  await expect(getLines(page).nth(4)).toHaveText('A becomes leader with C');
  await expect(page.locator('.cm-line[data-mark="✓"]')).toHaveCount(2);
});

test('a script of logs alone shows its line and no time', async ({ page }) => {
  await openPage(page, toHash('A: 1 1 2\nB: 1 1'));
  await expect(page.locator('.transport-position')).toHaveText(en.actionBar.lineOf(2, 2), { useInnerText: true });
});

test('new rules from the settings go into the script, and other settings start a what-if', { tag: '@release' }, async ({
  page,
}) => {
  const { settings } = en.dialogs;
  const dialog = page.getByRole('dialog');
  await openPage(page, toHash('servers: A B C\nA wins\nA commits x=1'));

  await runPaletteCommand(page, en.menus.settings);
  await dialog.getByLabel(settings.switches.preVote).check();
  await click(page, settings.apply);
  const edited = ['servers: A B C', 'with: preVote', 'A wins', 'A commits x=1'];
  await expect(getLines(page)).toHaveText(edited);
  await expect(page.locator('.transport-position')).toContainText(en.actionBar.lineOf(4, 4));

  await runPaletteCommand(page, en.menus.settings);
  await dialog.getByLabel(settings.seed).fill('7');
  await click(page, settings.apply);
  await expect(page.locator('.transport-position')).toContainText(settings.seed);
  await expect(getLines(page)).toHaveText(edited);
});

test('a stale read is debugged in the language of its script', async ({ page, browser }) => {
  const setup = ['servers: A B C', 'with: reads=local'];
  const start = ['A wins', 'A commits x=1'];
  const stale = [...setup, ...start, 'A is isolated', 'B wins', 'B commits x=2', 'A reads x'];
  const staleRow = locateRow(page, /was acknowledged in line/);
  const expectScript = async (lines: readonly string[]): Promise<void> => {
    await expect(getLines(page)).toHaveText([...lines]);
    await expect.poll(async () => (await getPageScenario(page)).script?.text).toBe(lines.join('\n'));
  };
  await openPage(page, toHash(stale.join('\n')));
  await getEditor(page).blur();
  await page.keyboard.press('p');
  await expect(staleRow).toHaveCount(1);

  const end = await getCursorStep(page);
  await click(page, en.transport.stepBack);
  await expect.poll(() => getCursorStep(page)).toBeLessThan(end);

  await runPaletteCommand(page, en.menus.breakpoints);
  await page.getByLabel(en.dialogs.breakpoints.condition).fill('B.commitIndex > A.commitIndex');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Shift+F8');
  await expect(page.locator('.script-current')).toHaveText('B commits x=2');
  await page.getByRole('tab', { name: en.shell.story }).click();

  await locateMark(page, 'C appends index 2').click();
  await page.getByRole('menuitem', { name: startingWith(en.menus.drop) }).click();
  await expectScript(stale.toSpliced(6, 1, 'B appends x=2', 'B replicates x=2 to C, lost'));
  await expect(locateRow(page, /B commits entry 2/)).toHaveCount(0);
  await expect(locateRow(page, /C1 reads x=1/)).toHaveCount(1);
  await page.keyboard.press('ControlOrMeta+z');
  await expectScript(stale);

  const partition = locateMark(page, 'The network splits: A | B, C');
  // Hovering may scroll the mark out from under the lanes' names, so it comes before the measurement.
  await partition.hover();
  const election = await locateRow(page, 'B wins term 2.').boundingBox();
  await dragTo(page, partition, (election?.y ?? 0) + (election?.height ?? 0));
  await expectScript([...setup, ...start, 'B wins', 'A is isolated', 'B commits x=2', 'A reads x']);
  await expect(page.locator('.story-row').nth(4)).toHaveAccessibleName(/^The network splits/);
  await page.keyboard.press('ControlOrMeta+z');
  await expectScript(stale);

  await getLines(page).nth(1).click();
  for (const _ of 'local') await page.keyboard.press('Backspace');
  await page.keyboard.type('readIndex');
  const fixed = stale.with(1, 'with: reads=readIndex');
  await expectScript(fixed);
  await expect(getLines(page).last()).toHaveAttribute('data-mark', '✗');
  await expect(staleRow).toHaveCount(0);

  await click(page, en.branches.compare);
  await expect(page.locator('.comparison-head')).toContainText(en.branches.side.partAtLine(8));
  await expect(locateRow(page.locator('.side').first(), /was acknowledged/)).toHaveCount(1);

  await click(page, en.topbar.share);
  const link = page.locator('input.share-link');
  await expect(link).toHaveValue(/#\/run/);
  const fresh = await browser.newPage({ viewport: page.viewportSize() });
  await fresh.goto(await link.inputValue());
  await expect(getLines(fresh)).toHaveText(fixed);
  await expect(fresh.locator('.script-current')).toHaveText('with: reads=readIndex');
  expect(await getStateHash(fresh)).toBe(await getStateHash(page));
  await click(fresh, en.branches.side.goThereName(en.shell.mainBranch));
  await expect(getLines(fresh)).toHaveText(stale);
  await fresh.close();
});
